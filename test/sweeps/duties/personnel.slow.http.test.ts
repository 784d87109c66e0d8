import test from 'ava'
import {rows} from './rows/personnel.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
