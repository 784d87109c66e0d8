import test from 'ava'
import {rows} from './rows/audit-plans.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
