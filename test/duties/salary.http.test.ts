import test from 'ava'
import {rows} from './rows/salary.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
