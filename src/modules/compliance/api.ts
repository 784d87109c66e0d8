import type {Operation} from '#services/api'
import {resultOperations} from './result.api.ts'
import {ruleOperations} from './rule.api.ts'
import {statementOperations} from './statement/statement.api.ts'

export const operations: Operation[] = [...resultOperations, ...ruleOperations, ...statementOperations]
