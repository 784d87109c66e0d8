import type {May} from './addresses.ts'

export const retentionAddresses: Record<string, May> = {}
