import test from 'ava'
import {rows} from './rows/meetings.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
