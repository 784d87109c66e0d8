import type {May} from './addresses.ts'

export const dispatchAddresses: Record<string, May> = {}
