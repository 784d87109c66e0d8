import type {May} from './addresses.ts'

export const pmqaAddresses: Record<string, May> = {}
