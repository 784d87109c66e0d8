import type {RouteAccess} from '../addresses.ts'

export const notificationRouteAccess: Record<string, RouteAccess> = {
  'GET /account/notices': 'everybody',
  'POST /account/notices': 'everybody',
  'GET /line': 'everybody',
}
