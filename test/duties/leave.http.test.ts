import test from 'ava'
import {rows} from './rows/leave.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
