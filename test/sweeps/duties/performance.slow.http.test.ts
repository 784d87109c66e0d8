import test from 'ava'
import {rows} from './rows/performance.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
