import type {RouteAccess} from '../addresses.ts'

/** Marks pages that exist only when email is configured. They are tested in `test/services/mail`. */
const nobody: RouteAccess = []

export const mailRouteAccess: Record<string, RouteAccess> = {
  'GET /account/mail': nobody,
  'POST /account/mail': 'everybody',
  'GET /account/mail/confirmation': nobody,
  'POST /account/mail/confirmation': 'everybody',
  'POST /account/mail/removal': 'everybody',
  'GET /account/mail/inbox': nobody,
  'GET /account/mail/inbox/:id/:place': nobody,
  'GET /health/mail': nobody,
  'POST /health/mail/test': ['admin'],
  'POST /health/mail/retry': ['admin'],
}
