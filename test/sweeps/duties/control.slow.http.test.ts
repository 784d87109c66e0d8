import test from 'ava'
import {rows} from './rows/control.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
