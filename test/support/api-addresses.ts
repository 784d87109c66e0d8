import type {May} from './addresses.ts'

export const apiAddresses: Record<string, May> = {}
