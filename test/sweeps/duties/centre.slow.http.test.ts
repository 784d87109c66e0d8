import test from 'ava'
import {rows} from './rows/centre.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
