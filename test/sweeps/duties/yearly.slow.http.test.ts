import test from 'ava'
import {rows} from './rows/yearly.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
