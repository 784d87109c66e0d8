import test from 'ava'
import {rows} from './rows/gifts.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
