import test from 'ava'
import {rows} from './rows/engagements.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
