import test from 'ava'
import {rows} from './rows/committees.ts'
import {defineRuleTests} from './scenarios.ts'

defineRuleTests(test, rows)
