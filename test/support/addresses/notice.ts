import type {RouteAccess} from '../addresses.ts'

export const noticeAddresses: Record<string, RouteAccess> = {
  'GET /account/notices': 'everybody',
  'POST /account/notices': 'everybody',
  'GET /line': 'everybody',
}
