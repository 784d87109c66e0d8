import type {May} from './addresses.ts'

/** They are there only where mail is set up; `test/services/mail` opens them. */
const nobody: May = []

export const mailAddresses: Record<string, May> = {
  'GET /account/mail': nobody,
  'POST /account/mail': nobody,
  'GET /account/mail/confirmation': nobody,
  'POST /account/mail/confirmation': nobody,
  'POST /account/mail/removal': nobody,
  'GET /account/mail/inbox': nobody,
  'GET /account/mail/inbox/:id/:place': nobody,
  'GET /health/mail': nobody,
  'POST /health/mail/test': nobody,
  'POST /health/mail/retry': nobody,
}
