import type {RouteAccess} from '../addresses.ts'

export const apiRouteAccess: Record<string, RouteAccess> = {
  'GET /api/openapi.json': 'public',
  'GET /api/tokens': ['admin'],
  'GET /account/tokens': 'everybody',
  'GET /account/tokens/new': 'everybody',
  'POST /account/tokens': 'everybody',
  'POST /account/tokens/:id/revocation': 'everybody',
  'POST /account/tokens/:id/acknowledgement': 'everybody',
}
