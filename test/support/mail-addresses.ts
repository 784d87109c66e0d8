import type {May} from './addresses.ts'

export const mailAddresses: Record<string, May> = {}
