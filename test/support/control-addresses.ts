import type {May} from './addresses.ts'

export const controlAddresses: Record<string, May> = {}
