import type {May} from './addresses.ts'

export const liaisonAddresses: Record<string, May> = {}
