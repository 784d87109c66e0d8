import type {Operation} from '#services/api'

export const operations: Operation[] = []
