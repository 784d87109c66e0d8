import type {RouteAccess} from '../addresses.ts'

const worksInOffice: RouteAccess = [
  ...(['admin', 'governor', 'deputy-governor', 'front-office', 'head-of-office', 'agency-clerk', 'unit-head'] as const),
  ...(['chief-auditor', 'auditor', 'auditor-2', 'hr-head', 'hr-officer', 'secretary'] as const),
  ...(['centre-head', 'centre-officer', 'control-secretary', 'privacy-officer'] as const),
]

export const reportRouteAccess: Record<string, RouteAccess> = {
  'GET /reports': worksInOffice,
  'GET /reports/ready/:title': 'everybody',
  'GET /reports/new': worksInOffice,
  'POST /reports/new': worksInOffice,
  'GET /reports/:id': worksInOffice,
  'POST /reports/:id': worksInOffice,
  'GET /reports/:id/removal': worksInOffice,
  'POST /reports/:id/removal': worksInOffice,
}
