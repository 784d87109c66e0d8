import type {May} from './addresses.ts'

export const privacyAddresses: Record<string, May> = {
  'GET /duties/privacy': 'everybody',
}
