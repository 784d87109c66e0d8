import test from 'ava'
import {rows} from './rows/discipline.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
