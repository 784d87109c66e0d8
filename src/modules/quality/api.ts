import type {Operation} from '#services/api'
import {selectAssessorOperation} from './assessor/selection.api.ts'

export const operations: Operation[] = [selectAssessorOperation]
