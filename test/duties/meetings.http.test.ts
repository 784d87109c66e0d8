import test from 'ava'
import {rows} from './rows/meetings.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
