import type {May} from '../addresses.ts'

export const noticeAddresses: Record<string, May> = {
  'GET /account/notices': 'everybody',
  'POST /account/notices': 'everybody',
  'GET /line': 'everybody',
}
