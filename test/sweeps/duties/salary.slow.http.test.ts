import test from 'ava'
import {rows} from './rows/salary.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
