import type {RouteAccess, TestAccountName} from '../addresses.ts'

const records: TestAccountName[] = ['hr-head', 'hr-officer', 'agency-clerk']
/** The accounts that see other people's leave. In the example province, the unit's contact acts for its head. */
const seesOthers: TestAccountName[] = [
  ...records,
  'governor',
  'deputy-governor',
  'head-of-office',
  'unit-head',
  'unit-contact',
]

const form = (path: string, may: RouteAccess) => ({[`GET ${path}`]: may, [`POST ${path}`]: may})

/** Returns who may open each leave route. `officials` are the accounts linked to a personnel file. */
export function buildLeaveRouteAccess(officials: TestAccountName[]): Record<string, RouteAccess> {
  const reads = [...officials, ...seesOthers]
  return {
    'GET /personnel/leave': reads,
    'GET /personnel/leave/count': 'everybody',
    ...form('/personnel/leave/new', officials),
    ...form('/personnel/leave/grid', records),
    'GET /personnel/leave/records': seesOthers,
    'GET /personnel/leave/records/export.xlsx': records,
    'GET /personnel/leave/officials': seesOthers,
    'GET /personnel/leave/officials/export.xlsx': seesOthers,
    'GET /personnel/leave/officials/:official': reads,
    ...form('/personnel/leave/officials/:official/paper', records),
    'GET /personnel/leave/totals/:half': seesOthers,
    'GET /personnel/leave/totals/:half/export.xlsx': seesOthers,
    ...form('/personnel/leave/totals/:half/import', records),
    'GET /personnel/leave/totals/:half/import/example.xlsx': records,
    ...form('/personnel/leave/totals/:half/statement', records),
    ...form('/personnel/leave/totals/:half/officials/:official', records),
    'GET /personnel/leave/:id': reads,
    'GET /personnel/leave/:id/print': reads,
    ...form('/personnel/leave/:id/decision', seesOthers),
    ...form('/personnel/leave/:id/cancellation', officials),
    ...form('/personnel/leave/:id/correction', records),
    ...form('/personnel/leave/:id/mistake', records),
  }
}
