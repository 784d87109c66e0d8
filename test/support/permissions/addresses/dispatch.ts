import type {RouteAccess} from '../addresses.ts'

const governs: RouteAccess = ['governor', 'deputy-governor', 'head-of-office']
const sends: RouteAccess = ['chief-auditor', 'auditor', 'auditor-2', 'secretary', 'centre-head', 'centre-officer']

export const dispatchRouteAccess: Record<string, RouteAccess> = {
  'GET /overview': governs,
  'GET /monday': governs,
  'GET /monday/print': governs,
  'POST /monday/mail': governs,
  'GET /dispatch/:subject/:id/:paper': sends,
  'POST /dispatch/:subject/:id/:paper': sends,
  'GET /dispatch/:subject/:id/mails/:mail/withdrawal': sends,
  'POST /dispatch/:subject/:id/mails/:mail/withdrawal': sends,
}
