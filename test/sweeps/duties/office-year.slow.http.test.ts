import test from 'ava'
import {rows} from './rows/office-year.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
