import type {RouteAccess} from '../addresses.ts'

const works = ['chief-auditor', 'auditor', 'auditor-2'] satisfies RouteAccess
const sees: RouteAccess = ['governor', ...works]

/** Who may open the auditors' routes of a follow-up round. */
export const followUpRoundRouteAccess: Record<string, RouteAccess> = {
  'GET /audit/findings/rounds': sees,
  'GET /audit/findings/rounds/new': works,
  'POST /audit/findings/rounds/new': works,
  'GET /audit/findings/rounds/:id': sees,
  'GET /audit/findings/rounds/:id/edit': works,
  'POST /audit/findings/rounds/:id/edit': works,
  'GET /audit/findings/rounds/:id/discard': works,
  'POST /audit/findings/rounds/:id/discard': works,
  'GET /audit/findings/rounds/:id/reminders': works,
  'POST /audit/findings/rounds/:id/reminders': works,
  'GET /audit/findings/rounds/:id/print': works,
  'GET /audit/findings/rounds/:id/sending': works,
  'POST /audit/findings/rounds/:id/sending': works,
  'GET /audit/findings/rounds/:id/letters/:letter/print': sees,
  'GET /audit/findings/rounds/:id/letters/:letter/correction': works,
  'POST /audit/findings/rounds/:id/letters/:letter/correction': works,
  'GET /audit/findings/rounds/:id/letters/:letter/discard': works,
  'POST /audit/findings/rounds/:id/letters/:letter/discard': works,
  'GET /audit/findings/rounds/:id/letters/:letter/withdrawal': works,
  'POST /audit/findings/rounds/:id/letters/:letter/withdrawal': works,
  'GET /audit/findings/:id/progress-letter/:entry/withdrawal': works,
  'POST /audit/findings/:id/progress-letter/:entry/withdrawal': works,
}
