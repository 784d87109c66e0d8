import type {Operation} from '#services/api'
import {recurringStepOperations} from './follow-up/finding/recurring-steps.api.ts'

export const operations: Operation[] = [...recurringStepOperations]
