import type {RouteAccess} from '../addresses.ts'

export const calendarAddresses: Record<string, RouteAccess> = {
  'GET /calendar/:token.ics': 'public',
  'GET /account/calendar': 'everybody',
  'POST /account/calendar': 'everybody',
  'POST /account/calendar/removal': 'everybody',
}
