import type {RouteAccess} from '../addresses.ts'

const sees = ['governor', 'chief-auditor', 'auditor', 'auditor-2'] satisfies RouteAccess
const works: RouteAccess = ['chief-auditor', 'auditor', 'auditor-2']

/** Who may open each route of an engagement's risk and control matrix, and of the matrix library. */
export const riskMatrixRouteAccess: Record<string, RouteAccess> = {
  'GET /audit/engagements/:id/matrix': [...sees, 'assessor', 'peer'],
  'GET /audit/engagements/:id/matrix/earlier': works,
  'POST /audit/engagements/:id/matrix/earlier': works,
  'GET /audit/engagements/:id/matrix/findings': works,
  'POST /audit/engagements/:id/matrix/findings': works,
  'GET /audit/engagements/:id/matrix/library': works,
  'POST /audit/engagements/:id/matrix/library': works,
  'GET /audit/engagements/:id/matrix/print': [...sees, 'assessor', 'peer'],
  'POST /audit/engagements/:id/matrix/rows': works,
  'GET /audit/engagements/:id/matrix/rows/:row': [...sees, 'assessor', 'peer'],
  'GET /audit/engagements/:id/matrix/rows/:row/edit': works,
  'POST /audit/engagements/:id/matrix/rows/:row/edit': works,
  'POST /audit/engagements/:id/matrix/rows/:row/findings': works,
  'POST /audit/engagements/:id/matrix/rows/:row/findings/:finding/removal': works,
  'GET /audit/engagements/:id/matrix/rows/:row/findings/new': works,
  'POST /audit/engagements/:id/matrix/rows/:row/library': works,
  'POST /audit/engagements/:id/matrix/rows/:row/removal': works,
  'GET /audit/engagements/:id/matrix/rows/:row/result': works,
  'POST /audit/engagements/:id/matrix/rows/:row/result': works,
  'GET /audit/engagements/:id/matrix/rows/new': works,
  'GET /audit/engagements/:id/matrix/tests': works,
  'POST /audit/engagements/:id/matrix/tests': works,
  'GET /audit/matrix-library': sees,
  'POST /audit/matrix-library': works,
  'GET /audit/matrix-library/:id': sees,
  'POST /audit/matrix-library/:id': works,
  'GET /audit/matrix-library/:id/edit': works,
  'POST /audit/matrix-library/:id/restoration': works,
  'POST /audit/matrix-library/:id/withdrawal': works,
  'GET /audit/matrix-library/new': works,
}
