import type {May} from './addresses.ts'

export const calendarAddresses: Record<string, May> = {}
