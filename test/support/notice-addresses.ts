import type {May} from './addresses.ts'

export const noticeAddresses: Record<string, May> = {}
