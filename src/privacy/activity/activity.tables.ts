// What Mukda itself keeps of people: its tables, by the beginning of their names, each in one activity.

/**
 * Whether a person's rows of a table stand in the copy of his data. `never`: they are his work for the office, are about
 * others too, or are secret. `himself`: in the copy that he takes himself. Else as far as he, and whoever takes the copy
 * for him, may read the record of this `subject` that the column `by` names, or the row itself where it has no such one.
 */
export type Copied = 'never' | 'himself' | {subject: string; by: string}

const [never, himself] = ['never', 'himself'] as const
const inFile = {subject: 'OfficialDocument', by: 'officialId'}

/** The longest beginning that fits decides. Each activity has its words in `processing.own`. */
export const ownActivities = {
  personnel: {
    official: inFile,
    official_entry: {subject: 'OfficialEntry', by: 'entryId'},
    certificate: inFile,
    correction_request: inFile,
    personnel_order_line: {subject: 'OrderLine', by: 'id'},
    decoration: never,
    difference: never,
    keyed_line: never,
    import: never,
    position_import: never,
    sent_table: never,
  },
  accounts: {
    account: himself,
    account_link: never,
    calendar_feed: never,
    account_factor: never,
    role_grant: himself,
    session: himself,
    api_token: never,
    sign_on_link: never,
    mandate: himself,
    notice_choice: himself,
    notice_told: never,
    event: never,
    traffic: never,
    submission: never,
    job: never,
    mail: never,
    mail_address: himself,
    decision: never,
    dispatch: never,
    monday_wish: himself,
  },
  performance: {
    appraisal: {subject: 'AppraisalResult', by: 'appraisalId'},
    appraisal_opinion: never,
    agreement: {subject: 'Agreement', by: 'agreementId'},
    agreement_import: never,
    indicator: never,
    unit_assessor: himself,
  },
  development: {course_participant: himself, individual_plan: himself, plan_activity: himself},
  ethics: {ethics_breach: {subject: 'EthicsBreach', by: 'id'}, ethics_question: himself},
  auditors: {
    auditor: himself,
    auditor_kin: never,
    work_hours: himself,
    impairment: never,
    assess: never,
  },
  audit: {audit_: never, engagement: never, follow_up: never, risk_opinion: never, sign_off: never},
  committees: {committee_member: himself, item_: never, keeper_recusal: never},
  discipline: {accused: never, docket: never, custodian: never, unsealing: never},
  centre: {link: never},
  gifts: {gift: himself, interest: himself, post_change: {subject: 'PostChange', by: 'id'}},
  privacy: {data_request: himself},
} satisfies Record<string, Record<string, Copied>>

export type OwnCode = keyof typeof ownActivities
export const ownCodes = Object.keys(ownActivities) as OwnCode[]

const beginnings = ownCodes
  .flatMap((code) => Object.entries<Copied>(ownActivities[code]).map(([prefix, copied]) => ({code, prefix, copied})))
  .sort((one, other) => other.prefix.length - one.prefix.length)

/** Undefined for a table that belongs to no activity. */
export const placeOfTable = (table: string) => beginnings.find(({prefix}) => table.startsWith(prefix))

export const pointsToPerson = (columns: readonly string[]): boolean =>
  columns.some((column) => /(^|_)(official|account)_id$/.test(column))
