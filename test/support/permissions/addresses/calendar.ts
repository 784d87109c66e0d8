import type {RouteAccess} from '../addresses.ts'

export const calendarRouteAccess: Record<string, RouteAccess> = {
  'GET /calendar/:token.ics': 'public',
  'GET /account/calendar': 'everybody',
  'POST /account/calendar': 'everybody',
  'POST /account/calendar/removal': 'everybody',
}
