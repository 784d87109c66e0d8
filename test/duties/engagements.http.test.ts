import test from 'ava'
import {rows} from './rows/engagements.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
