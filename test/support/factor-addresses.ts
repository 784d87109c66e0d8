import type {May} from './addresses.ts'

export const factorAddresses: Record<string, May> = {}
