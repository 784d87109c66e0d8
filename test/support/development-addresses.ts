import type {May} from './addresses.ts'

export const developmentAddresses: Record<string, May> = {}
