import test from 'ava'
import {rows} from './rows/yearly.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
