import type {May} from '../addresses.ts'

export const searchAddresses: Record<string, May> = {'GET /search': 'everybody'}
