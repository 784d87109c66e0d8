import test from 'ava'
import {rows} from './rows/discipline.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
