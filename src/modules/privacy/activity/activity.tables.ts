// Assigns each of Mukda's tables with personal data, by name prefix, to one processing activity.
// A test fails if a table refers to an official or an account and has no activity.

/**
 * The reasons for excluding a table from every copy of personal data. Each copy lists them all, using the messages
 * under `held.leftOut`.
 */
export const dataCopyExclusionReasons = [
  'others',
  'credentials',
  'audit',
  'dockets',
  'meetings',
  'centre',
  'untold',
  'corrected',
  'passing',
  'work',
  'logs',
] as const

/**
 * Names the record that a person must be allowed to read for a row to appear in their personal data export. The row's
 * column `by` holds that record's ID, which may be the row's own, and `subjects` lists its possible types. A user who
 * exports on the person's behalf needs that permission too. If `isHis` is set, the person's own permission is not
 * checked.
 */
export type PersonalDataCopyPermission = {subjects: string[]; by: string; isHis?: true}

/**
 * Says whether a table is included when a person requests a copy of their personal data. An exclusion reason leaves the
 * table out, and a permission check includes the rows that pass it. `himself` includes the rows only if the person
 * downloads the copy personally.
 */
export type PersonalDataCopyInclusionRule =
  (typeof dataCopyExclusionReasons)[number] | 'himself' | PersonalDataCopyPermission

const selfOnly = 'himself'
const inFile = {subjects: ['OfficialDocument'], by: 'officialId'}

/**
 * The table prefixes of each built-in activity, in the order used in a copy of personal data. The longest matching
 * prefix wins. Each activity's messages are under `processing.own`.
 */
const builtInActivities = {
  personnel: {
    official: inFile,
    official_trigram: 'passing',
    official_entry: {subjects: ['OfficialEntry', 'OfficialFamily'], by: 'entryId'},
    probation_evaluation: inFile,
    certificate: inFile,
    correction_request: inFile,
    personnel_order_line: {subjects: ['OrderLine'], by: 'id'},
    decoration: {subjects: ['DecorationProposal'], by: 'id', isHis: true},
    difference: {subjects: ['Comparison'], by: 'comparisonId', isHis: true},
    keyed_line: 'work',
    succession: 'work',
    handover_notice: 'work',
    former_file: 'corrected',
    import: 'passing',
    position_import: 'passing',
    sent_table: 'passing',
  },
  accounts: {
    account: selfOnly,
    account_link: 'credentials',
    calendar_feed: 'credentials',
    account_factor: 'credentials',
    role_grant: selfOnly,
    session: selfOnly,
    api_token: 'credentials',
    sign_on_link: 'credentials',
    mandate: selfOnly,
    notice_choice: selfOnly,
    notice_told: 'logs',
    reminder: 'logs',
    event: 'logs',
    traffic: 'logs',
    submission: 'logs',
    job: 'logs',
    mail: 'logs',
    mail_address: selfOnly,
    decision: 'work',
    paper_record: 'work',
    dispatch: 'logs',
    monday_wish: selfOnly,
    saved_list: 'work',
  },
  performance: {
    appraisal: {subjects: ['AppraisalResult'], by: 'appraisalId'},
    appraisal_opinion: 'meetings',
    agreement: {subjects: ['Agreement'], by: 'agreementId'},
    agreement_import: 'passing',
    indicator: 'work',
    unit_assessor: selfOnly,
    salary_line: {subjects: ['SalaryLine'], by: 'id'},
  },
  development: {course_participant: selfOnly, individual_plan: selfOnly, plan_activity: selfOnly},
  ethics: {ethics_breach: {subjects: ['EthicsBreach'], by: 'id'}, ethics_question: selfOnly},
  auditors: {
    auditor: selfOnly,
    work_hours: selfOnly,
    impairment: selfOnly,
    assessor: selfOnly,
    assessor_note: 'audit',
    assessment: 'audit',
  },
  audit: {audit_: 'audit', engagement: 'audit', follow_up: 'audit', risk_opinion: 'audit', sign_off: 'audit'},
  committees: {
    committee_member: selfOnly,
    item_: 'meetings',
    proceedings_draft: 'meetings',
    keeper_recusal: 'meetings',
    agenda_offer: 'meetings',
    agenda_change_seen: 'logs',
    resolution_task: 'work',
    answer_copy: 'work',
    visit_remark: 'meetings',
  },
  discipline: {accused: 'dockets', docket: 'dockets', custodian: 'dockets', unsealing: 'dockets'},
  centre: {link: 'centre', matter_bar: 'centre'},
  gifts: {gift: selfOnly, interest: selfOnly, post_change: {subjects: ['PostChange'], by: 'id'}},
  privacy: {data_request: selfOnly},
} satisfies Record<string, Record<string, PersonalDataCopyInclusionRule>>

export type BuiltInActivityCode = keyof typeof builtInActivities
export const builtInActivityCodes = Object.keys(builtInActivities) as BuiltInActivityCode[]

const tablePrefixes = builtInActivityCodes
  .flatMap((code) =>
    Object.entries<PersonalDataCopyInclusionRule>(builtInActivities[code]).map(([prefix, copied]) => ({
      code,
      prefix,
      copied,
    })),
  )
  .map((place, rank) => ({...place, rank}))
  .sort((one, other) => other.prefix.length - one.prefix.length)

/**
 * Finds the personal data processing activity to which a database table belongs, or undefined if there is none. The
 * result also says how the table is treated when a person requests a copy of their data.
 */
export const findProcessingActivityForTable = (table: string) =>
  tablePrefixes.find(({prefix}) => table.startsWith(prefix))

export const hasPersonIdColumn = (columns: readonly string[]): boolean =>
  columns.some((column) => /(^|_)(official|account)_id$/.test(column))
