import test from 'ava'
import {rows} from './rows/leave.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
