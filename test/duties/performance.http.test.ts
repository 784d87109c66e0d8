import test from 'ava'
import {rows} from './rows/performance.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
