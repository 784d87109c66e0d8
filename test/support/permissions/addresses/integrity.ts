import type {RouteAccess} from '../addresses.ts'

/**
 * Access to these routes depends on the user's part in the individual complaint or disciplinary case. It is tested in
 * `test/modules/integrity`.
 */
const byDocket: RouteAccess = 'everybody'

const hasLists: RouteAccess = [
  'hr-head',
  'hr-officer',
  'head-of-office',
  'deputy-governor',
  'governor',
  'chief-auditor',
]

const keepDesks = ['hr-head', 'head-of-office', 'deputy-governor', 'governor'] as const satisfies RouteAccess
const counts: RouteAccess = [...keepDesks, 'chief-auditor', 'auditor', 'auditor-2']

const form = (path: string, may: RouteAccess = byDocket) => ({[`GET ${path}`]: may, [`POST ${path}`]: may})

export const integrityRouteAccess: Record<string, RouteAccess> = {
  'GET /integrity/dockets/:id': byDocket,
  'GET /integrity/steps/:step': byDocket,
  'GET /integrity/dockets/:id/steps/:step/paper': byDocket,
  ...form('/integrity/dockets/:id/steps/new/:kind'),
  ...form('/integrity/dockets/:id/steps/:step/withdrawal'),
  ...form('/integrity/dockets/:id/steps/:step/number'),
  ...form('/integrity/dockets/:id/steps/:step/correction'),

  // Routes for submitting and registering complaints, and for handling the complainant's details.
  ...form('/integrity/dockets/:id/complainant/:complainant/correction'),
  ...form('/integrity/complaints/new', ['hr-head', 'hr-officer', 'head-of-office']),
  ...form('/integrity/dockets/:id/complainant/custodian'),
  ...form('/integrity/dockets/:id/complainant/opening'),
  ...form('/integrity/dockets/:id/complainant/masking'),
  'POST /integrity/dockets/:id/complainant/noted': byDocket,
  'GET /integrity/dockets/:id/complainant/files/:file': byDocket,
  'POST /integrity/dockets/:id/complainant/:complainant/receipt': byDocket,
  'POST /integrity/dockets/:id/complainant/:complainant/code': byDocket,
  ...form('/report', 'public'),
  ...form('/report/follow', 'public'),
  ...form('/report/follow/words', 'public'),
  ...form('/report/follow/files', 'public'),
  'POST /report/follow/end': 'public',

  // The routes that list dockets, and that manage who is involved in a docket or barred from it.
  'GET /integrity/complaints': hasLists,
  'POST /integrity/complaints': hasLists,
  'GET /integrity/complaints/export.xlsx': hasLists,
  'GET /integrity/cases': hasLists,
  'GET /integrity/cases/export.xlsx': hasLists,
  'GET /integrity/penalties': hasLists,
  'GET /integrity/own': 'everybody',
  'GET /integrity/own/:step': 'everybody',
  ...form('/integrity/dockets/:id/accused/new'),
  ...form('/integrity/dockets/:id/accused/outside'),
  ...form('/integrity/dockets/:id/accused/:row/removal'),
  ...form('/integrity/dockets/:id/accused/:row/admission'),
  ...form('/integrity/dockets/:id/correction'),
  ...form('/integrity/dockets/:id/rewording'),
  ...form('/integrity/dockets/:id/withdrawal'),
  ...form('/integrity/dockets/:id/reinstatement'),
  ...form('/integrity/dockets/:id/duties/new'),
  ...form('/integrity/dockets/:id/readers/new'),
  ...form('/integrity/dockets/:id/duties/:row/end'),
  ...form('/integrity/dockets/:id/duties/:row/admission'),
  ...form('/integrity/dockets/:id/members/:row/admission'),
  ...form('/integrity/dockets/:id/bars/new'),
  ...form('/integrity/dockets/:id/bars/:row/lifting'),
  ...form('/integrity/dockets/:id/recusal'),

  // Disciplinary inquiries.
  'GET /integrity/dockets/:id/order-receipt': byDocket,

  // Routes for complaint statistics, and for taking a docket to a committee for resolution.
  'GET /integrity/statistics': counts,
  'GET /integrity/statistics/print': counts,
  'GET /integrity/statistics/export.xlsx': counts,
  'GET /integrity/statistics/ministry.xlsx': keepDesks,
  'GET /integrity/dockets/:id/cover': byDocket,
  'GET /integrity/items/:item': byDocket,
  'GET /integrity/items/:item/steps/:step/paper': byDocket,
  'GET /integrity/items/:item/files/:file': byDocket,
  ...form('/integrity/dockets/:id/steps/:step/placing'),

  // Grievances.
  ...form('/integrity/grievances/new', ['hr-head', 'hr-officer', 'head-of-office']),

  // Deadlines.
  'GET /integrity/clocks': hasLists,
  'GET /integrity/accused/:accused': byDocket,
}
