import type {May} from './addresses.ts'

export const giftAddresses: Record<string, May> = {}
