import type {RouteAccess} from '../addresses.ts'

const hr: RouteAccess = ['hr-head', 'hr-officer']
const registers: RouteAccess = ['hr-head', 'hr-officer', 'agency-clerk']
const readsLetters: RouteAccess = ['hr-head', 'hr-officer', 'head-of-office']

const form = (path: string, may: RouteAccess) => ({[`GET ${path}`]: may, [`POST ${path}`]: may})

/**
 * Who may open each route of the liaison with the Office of the Civil Service Commission (ก.พ.), and of the lists for
 * royal decorations.
 */
export const liaisonRouteAccess: Record<string, RouteAccess> = {
  'GET /personnel/liaison': ['hr-head', 'hr-officer', 'agency-clerk', 'head-of-office'],
  'GET /personnel/liaison/comparisons': registers,
  ...form('/personnel/liaison/comparisons/new', registers),
  ...form('/personnel/liaison/comparisons/:id', registers),
  'POST /personnel/liaison/comparisons/:id/removal': registers,
  'GET /personnel/liaison/keying': hr,
  ...form('/personnel/liaison/keying/selection', hr),
  'GET /personnel/liaison/keying/orders/:id/export.xlsx': hr,
  ...form('/personnel/liaison/keying/orders/:id', hr),
  ...form('/personnel/liaison/keying/differences', registers),
  'GET /personnel/liaison/letters': readsLetters,
  'GET /personnel/liaison/letters/export.xlsx': readsLetters,
  'GET /personnel/liaison/letters/:id': readsLetters,
  ...form('/personnel/liaison/letters/new', hr),
  ...form('/personnel/liaison/letters/:id/change', hr),
  ...form('/personnel/liaison/letters/:id/answer', hr),
  ...form('/personnel/liaison/letters/:id/withdrawal', hr),
  ...form('/personnel/liaison/comparisons/:id/withdrawal', registers),
  'GET /duties/decorations': registers,
  'POST /duties/decorations': hr,
  'GET /duties/decorations/export.xlsx': registers,
}
