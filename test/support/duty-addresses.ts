import type {May} from './addresses.ts'

export const dutyAddresses: Record<string, May> = {}
