import type {May} from './addresses.ts'

export const signOnAddresses: Record<string, May> = {}
