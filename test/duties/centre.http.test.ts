import test from 'ava'
import {rows} from './rows/centre.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
