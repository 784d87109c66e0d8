import test from 'ava'
import {rows} from './rows/office-year.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
