import type {May} from '../addresses.ts'

export const calendarAddresses: Record<string, May> = {
  'GET /calendar/:token.ics': 'public',
  'GET /account/calendar': 'everybody',
  'POST /account/calendar': 'everybody',
  'POST /account/calendar/removal': 'everybody',
}
