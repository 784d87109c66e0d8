import type {RouteAccess, TestAccountName} from '../addresses.ts'

const registers: RouteAccess = ['hr-head', 'hr-officer', 'agency-clerk']
const readsService: RouteAccess = [
  'hr-head',
  'hr-officer',
  'agency-clerk',
  'governor',
  'deputy-governor',
  'head-of-office',
]
const superiors: TestAccountName[] = ['governor', 'deputy-governor', 'head-of-office', 'unit-head']

const form = (path: string, may: RouteAccess) => ({[`GET ${path}`]: may, [`POST ${path}`]: may})

/**
 * Returns who may open each route of staff lists, the directory, and an official's photo and document
 * types.
 */
export const buildRosterRouteAccess = (officials: TestAccountName[]): Record<string, RouteAccess> => ({
  ...form('/personnel/officials/workbook/export', registers),
  'GET /personnel/officials/workbook/export.xlsx': registers,
  'GET /personnel/officials/workbook/export.csv': registers,
  'GET /personnel/officials/movements': readsService,
  'GET /personnel/officials/promotions': readsService,
  'GET /personnel/officials/promotions/export.xlsx': registers,
  'GET /personnel/officials/eligible': readsService,
  'GET /personnel/officials/eligible/export.xlsx': registers,
  'GET /personnel/officials/secondments': readsService,
  'GET /personnel/officials/secondments/export.xlsx': registers,
  ...form('/personnel/officials/movements/export', registers),
  'GET /personnel/officials/movements/export.xlsx': registers,
  'GET /personnel/directory': [...officials, ...superiors],
  'GET /personnel/directory/chart': [...officials, ...superiors],
  'GET /personnel/directory/heads': [...officials, ...superiors],
  'GET /personnel/directory/heads/export.xlsx': [...officials, ...superiors],
  ...form('/personnel/directory/units/:id', registers),
  // The page that hands over a departing official's work is open to any user who may reassign some of that work, in any
  // module.
  ...form('/personnel/officials/:id/handover', 'everybody'),
  ...form('/personnel/officials/:id/handover/return', 'everybody'),
  'GET /personnel/officials/:id/handover/print': 'everybody',
  'GET /personnel/officials/:id/photo': [...officials, ...superiors],
  ...form('/personnel/officials/:id/photo/change', registers),
  'POST /personnel/officials/:id/photo/removal': registers,
  ...form('/personnel/officials/:id/documents/:file/kind', registers),
})
