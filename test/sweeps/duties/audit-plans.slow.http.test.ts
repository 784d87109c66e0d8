import test from 'ava'
import {rows} from './rows/audit-plans.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
