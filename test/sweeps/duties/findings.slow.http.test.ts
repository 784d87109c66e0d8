import test from 'ava'
import {rows} from './rows/findings.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
