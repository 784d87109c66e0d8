import type {TableCorrectionMethod} from './corrected-by.ts'

const matter = '/damrongtham/matters/:id'
const link = '/damrongtham/links/:id'
const request = '/damrongtham/permissions/requests/:id'

export const damrongthamCorrections: Record<string, TableCorrectionMethod> = {
  centre_paper_report: ['/damrongtham/reports/from-paper'],
  centre_report: ['/damrongtham/reports/sending'],
  consumer_dispute: [`${matter}/consumer/:step`, `${matter}/consumer/correction`, `${matter}/consumer/mistake`],
  dispatch: ['/dispatch/:subject/:id/mails/:mail/withdrawal'],
  // If a petition was handed to HR by mistake, HR returns the case to the Damrongtham centre. The petition then
  // continues under its original number.
  handover: ['/integrity/dockets/:id/steps/new/:kind'],
  link: [`${link}/correct`, `${link}/ended`, '/signatures/:id/correction', '/signatures/:id/withdrawal'],
  link_entry: [`${link}/entries/:entry/correction`, `${link}/entries/:entry/withdrawal`],
  matter: [`${matter}/correction`, `${matter}/mistake`, `${matter}/reopening`, `${matter}/parting`],
  matter_bar: [`${matter}/concern`],
  matter_entry: {derived: 'It holds the key of the form, so that a matter that is sent twice is registered once.'},
  matter_note: [`${matter}/notes/:note/withdrawal`, `${matter}/hiding`],
  matter_standing: {derived: 'It follows every change of its matter.'},
  mediation: [`${matter}/consumer/meetings/:meeting/correction`, `${matter}/consumer/mistake`],
  outing: ['/damrongtham/mobile/:id/edit', '/damrongtham/mobile/:id/result', '/damrongtham/mobile/:id/cancellation'],
  outing_matter: [`${matter}/outing`],
  outside_layout: ['/damrongtham/outside/columns'],
  outside_number: [`${matter}/outside`],
  permission_delay: [`${request}/delays/:delay/correction`, `${request}/mistake`],
  permission_manual: [
    '/damrongtham/permissions/manuals/:id/edition',
    '/damrongtham/permissions/manuals/:id/withdrawal',
  ],
  permission_request: [`${request}/correction`, `${request}/mistake`],
  petitioner: [`${matter}/contact`, `${matter}/code`],
  site_visit: [`${matter}/visits/:visit/edit`, `${matter}/visits/:visit/withdrawal`],
  telling: [`${matter}/telling/:telling/correction`, `${matter}/notes/:note/withdrawal`],
}
