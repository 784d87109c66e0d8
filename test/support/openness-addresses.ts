import type {May} from './addresses.ts'

export const opennessAddresses: Record<string, May> = {}
