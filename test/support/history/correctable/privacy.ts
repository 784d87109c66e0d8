import type {TableCorrectionMethod} from './corrected-by.ts'

export const privacyCorrections: Record<string, TableCorrectionMethod> = {
  processing_activity: ['/duties/privacy/activities/:key/edit'],
  data_request: ['/duties/privacy/requests/:id/receipt', '/duties/privacy/requests/:id/withdrawal'],
  data_breach: ['/duties/privacy/breaches/:id/facts', '/duties/privacy/breaches/:id/mistake'],
  retention_period: ['/duties/privacy/retention/:kind'],
  legal_hold: ['/duties/privacy/holds/:id/release'],
  disposal: ['/duties/privacy/disposals/:id/give-up', '/signatures/:id/withdrawal'],
  disposal_line: {derived: 'It is listed from the records that are due, and lapses when its list is given up.'},
  traffic_line: {derived: 'The server writes one for each request.'},
  traffic_log: {derived: 'It notes since when the lines of traffic are whole.'},
}
