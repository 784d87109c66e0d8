import test from 'ava'
import {rows} from './rows/privacy.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
