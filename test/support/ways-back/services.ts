import type {WayBack} from './way-back.ts'

const signatures: WayBack = ['/decisions/:id/recall', '/decisions/:id/mistake', '/decisions/:id/scans']

export const servicesWaysBack: Record<string, WayBack> = {
  account: ['/accounts/:id', '/accounts/:id/person', '/accounts/:id/closure', '/accounts/:id/reopening'],
  account_factor: ['/account/factor/:id/removal'],
  account_factor_reset: ['/accounts/factor-resets/:id'],
  account_link: ['/accounts/:id/links', '/accounts/links/:id/refusal'],
  api_token: ['/account/tokens/:id/revocation'],
  calendar_feed: ['/account/calendar/removal'],
  decision: signatures,
  decision_reading: {derived: 'It notes that a signer opened a paper.'},
  decision_step: signatures,
  deleted_record: {derived: 'It is what the disposal of a record leaves.'},
  file: {derived: 'It belongs to a record, whose forms remove or withdraw it.'},
  holiday_change: ['/settings/holidays/:day/removal', '/settings/holidays/:day/restoration'],
  holiday_year: {derived: 'It notes that a year has a table, whose days are put right in holiday_change.'},
  installation: {derived: 'The program writes it when it starts.'},
  mail_address: ['/account/mail', '/account/mail/removal'],
  mail_confirmation: ['/account/mail'],
  mandate: ['/mandates/:id/end'],
  monday_wish: ['/monday/mail'],
  notice_choice: ['/account/notices'],
  paper_record: ['/recorded-later/:id/correction', '/recorded-later/:id/withdrawal'],
  register: ['/registers/:id/standing'],
  register_kind: ['/registers/:id/name'],
  register_number: ['/registers/:id/entries/:number', '/registers/:id/reservations/:number/removal'],
  register_outside: {derived: 'It follows the number of its order.'},
  role_grant: ['/accounts/grants/:id/refusal', '/accounts/grants/:id/revocation'],
  setting: ['/settings/:key'],
  sign_on_link: ['/account/sign-on/removal'],
  table_answer: ['/settings/words/:id'],
}
