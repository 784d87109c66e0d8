// Defines which account opens each print route, and which records fill the route's parameters.
import type {TestAccountName} from '../../support/permissions/addresses.ts'

/** Addresses that show a document and do not have `/print` in their path. */
export const nonPrintDocumentRoutes = [
  '/audit/engagements/:id/report/draft-letter',
  '/audit/engagements/:id/report/letter',
  '/audit/findings/report',
  '/audit/quality/assessments/:id/letter',
  '/committees/:id/oversight/report',
  '/damrongtham/matters/:id/consumer/papers/:paper',
  '/damrongtham/matters/:id/telling/:telling/copy',
  '/damrongtham/links/:id/reminders/:nth',
  '/damrongtham/permissions/requests/:id/papers/:paper',
  '/damrongtham/reports/letter',
  '/damrongtham/reports/memo',
  '/duties/ethics/years/:id/plan',
  '/duties/ethics/years/:id/report',
  '/duties/evidence/:id',
  '/duties/privacy/breaches/:id/papers/notice',
  '/duties/privacy/breaches/:id/papers/telling',
  '/duties/privacy/requests/:id/copy',
  '/duties/privacy/requests/:id/letter',
  '/integrity/dockets/:id/cover',
  '/integrity/dockets/:id/order-receipt',
  '/integrity/dockets/:id/steps/:step/paper',
  '/integrity/items/:item/steps/:step/paper',
  '/integrity/own/:step',
  '/meetings/:id/attendance',
  '/meetings/:id/invitation',
  '/meetings/:id/minutes/items/:item/extract',
  '/meetings/:id/notes',
  '/personnel/officials/:id/record',
  '/personnel/officials/retirements/notice',
]

/**
 * The account that opens a print route, and an SQL query that selects one column for each route parameter. Any further
 * columns become the query string.
 */
type Records = [reader: TestAccountName, query?: string]

const ids = (from: string) => `select id from ${from} order by id`
const archived = (kind: string) => `select subject_id from issued_paper where kind = '${kind}' order by id`

/**
 * The account and record query for each route prefix. The longest matching prefix applies, so most new routes need no
 * entry of their own.
 */
const records: Record<string, Records> = {
  '/': ['hr-head'],
  '/agreements/:id': ['hr-head', ids('agreement')],
  '/agreements/:id/notice': ['hr-head', ids(`agreement where level = 'agency' and state = 'signed'`)],
  '/agreements/:id/reports/:period': ['hr-head', 'select agreement_id, period from agreement_report order by id'],
  '/appraisal/rounds/:id': ['hr-head', ids('appraisal_round')],
  '/appraisals/:id': ['hr-head', 'select id from appraisal where acknowledged_on is not null order by id desc'],
  '/audit': ['chief-auditor'],
  '/audit/annual-reports/:id': ['chief-auditor', ids('annual_audit_report')],
  '/audit/charter/:id': ['chief-auditor', ids('audit_charter')],
  '/audit/engagements/:id': ['chief-auditor', ids('engagement')],
  '/audit/engagements/:id/matrix': ['chief-auditor', 'select engagement_id from matrix_row order by id'],
  '/audit/engagements/:id/meetings/:meeting': [
    'chief-auditor',
    'select engagement_id, id from audit_meeting order by id',
  ],
  // Prefers an audit notice that states the audit dates.
  '/audit/engagements/:id/notice': [
    'chief-auditor',
    `select subject_id from issued_paper where kind = 'audit-notice' order by instr(model, '"period":null'), id`,
  ],
  '/audit/engagements/:id/plan': ['chief-auditor', 'select engagement_id from engagement_slot order by from_day, id'],
  '/audit/engagements/:id/papers/:paperId': [
    'chief-auditor',
    'select engagement_id, id from working_paper where sample is not null order by id',
  ],
  '/audit/engagements/:id/team/impairments/:impairment': ['chief-auditor', 'select engagement_id, id from impairment'],
  '/audit/findings/:id': ['chief-auditor', 'select id from finding order by serious_reported_on desc, id'],
  '/audit/findings/editions/:id': ['chief-auditor', ids('finding_edition')],
  '/audit/findings/report': ['chief-auditor', `select '1/10/2569' as "from", '15/1/2570' as "to"`],
  '/audit/findings/rounds/:id': ['chief-auditor', ids('follow_up_round')],
  '/audit/findings/rounds/:id/letters/:letter': [
    'chief-auditor',
    'select round_id, id from follow_up_letter order by id',
  ],
  '/audit/long-term-plans/:id': ['chief-auditor', ids('long_term_audit_plan')],
  '/audit/plans/:id': ['chief-auditor', ids('annual_audit_plan')],
  '/audit/quality/assessments/:id': ['chief-auditor', ids('quality_assessment')],
  '/committees/:id': ['secretary', ids('committee')],
  '/committees/:id/oversight': ['secretary', 'select committee_id from oversight_project'],
  '/compliance/statements/:id': ['hr-head', ids('compliance_statement')],
  '/compliance/years/:year': ['chief-auditor', 'select 2570'],
  '/damrongtham': ['centre-head'],
  '/damrongtham/links/:id': ['centre-head', ids('link')],
  '/damrongtham/links/:id/reminders/:nth': [
    'centre-head',
    `select link_id, nth from link_entry where kind = 'reminder' order by id`,
  ],
  '/damrongtham/matters/:id/consumer': ['centre-head', 'select id, 1 as round from consumer_dispute order by id'],
  '/damrongtham/matters/:id/handover': ['centre-head', 'select matter_id from handover'],
  '/damrongtham/matters/:id/telling/:telling': [
    'centre-head',
    `select matter_id, id from telling where id in (${archived('petitioner-letter')}) order by id desc`,
  ],
  '/damrongtham/matters/:id/visits/:visit': ['centre-head', 'select matter_id, id from site_visit'],
  '/damrongtham/mobile/:id': ['centre-head', ids('outing')],
  '/damrongtham/permissions/requests/:id': ['centre-head', 'select id, 1 as round from permission_request order by id'],
  '/damrongtham/reports': ['centre-head', `select '2026-12' as month`],
  '/decisions/folder': ['hr-head', `select id as papers from decision where state = 'open' order by id`],
  '/duties/control/assessments/:id': ['control-secretary', ids('control_assessment')],
  '/duties/control/plans/:id': ['control-secretary', ids('risk_plan')],
  '/duties/control/reports/:id': ['control-secretary', ids('control_report')],
  '/duties/development/documents/:id': ['hr-head', ids('development_document')],
  '/duties/development/plans/:id': ['hr-head', ids('individual_plan')],
  '/duties/ethics/years/:id': ['hr-head', archived('ethics-report')],
  '/duties/evidence/:id': ['hr-head', archived('duty-evidence')],
  '/duties/items/:id/pmqa': ['hr-head', 'select item_id from pmqa_answer order by id'],
  '/duties/privacy': ['privacy-officer'],
  '/duties/privacy/breaches/:id': ['privacy-officer', ids('data_breach')],
  '/duties/privacy/disposals/:id': ['centre-head', ids('disposal')],
  '/duties/privacy/requests/:id': ['privacy-officer', ids('data_request')],
  '/duties/privacy/requests/:id/copy': ['official', ids('data_request')],
  '/duties/years/:id': ['hr-head', ids('duty')],
  '/integrity/dockets/:id': ['hr-head', ids('docket')],
  '/integrity/gift-policies/:id': ['hr-head', ids('gift_policy')],
  '/integrity/gifts/:id': ['hr-head', ids('gift')],
  '/integrity/items/:item': [
    'secretary',
    `select id, source_id from agenda_item where source_subject = 'DocketStep' order by id desc`,
  ],
  '/integrity/own/:step': ['official', ids(`docket_step where kind = 'charged'`)],
  '/meetings/:id': ['secretary', ids('meeting')],
  '/meetings/:id/items/:item': [
    'secretary',
    'select meeting_id, id from agenda_item where id in (select item_id from item_copy)',
  ],
  '/meetings/:id/minutes/items/:item': [
    'secretary',
    `select meeting_id, id from agenda_item where state = 'decided' order by secrecy desc, id`,
  ],
  '/meetings/:id/notes': ['secretary', ids(`meeting where state = 'called'`)],
  '/monday': ['governor'],
  '/oversight/:id/letters/:letter': ['secretary', 'select project_id, id from oversight_letter order by id desc'],
  '/personnel/certificates/:id': ['hr-head', ids('certificate where issued_on is not null')],
  '/personnel/leave/:id': ['hr-head', "select id from official_leave order by state = 'waiting' desc, id desc"],
  '/personnel/officials/:id': ['hr-head', `select official_id from account where account_name = 'hr-officer'`],
  '/personnel/salary-rounds/:id': ['hr-head', ids('salary_round')],
  '/personnel/salary-rounds/:id/letters': [
    'hr-head',
    `select round_id, pool_id as pool from salary_line where state = 'ordered' group by 1, 2 order by count(*)`,
  ],
  '/personnel/salary-rounds/results/:id': ['hr-head', ids(`salary_line where state = 'ordered'`)],
  '/recorded-later': ['chief-auditor'],
  '/resolutions/:id/letters/:letter': ['secretary', 'select resolution_id, id from resolution_letter'],
}

export function findSampleRecordsForRoute(pattern: string): Records {
  const [longest = '/'] = Object.keys(records)
    .filter((key) => pattern.startsWith(key))
    .sort((a, b) => b.length - a.length)
  return records[longest] as Records
}

/** Addresses whose last segment chooses among several documents of one record. */
export const documentRouteVariants: Record<string, string[]> = {
  '/damrongtham/matters/:id/consumer/papers/:paper': [
    'evidence',
    'invitation',
    'record',
    'agreement',
    'referral',
    'notices',
  ],
  '/damrongtham/permissions/requests/:id/papers/:paper': ['note', 'delay', 'result'],
  '/duties/control/reports/:id/print/:form': ['1', '4', '5', '6'],
  '/duties/privacy/breaches/:id/papers/notice': ['notice', 'notice?draft=supplement'],
}
