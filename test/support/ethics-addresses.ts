import type {May} from './addresses.ts'

export const ethicsAddresses: Record<string, May> = {}
