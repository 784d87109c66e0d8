import test from 'ava'
import {rows} from './rows/findings.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
