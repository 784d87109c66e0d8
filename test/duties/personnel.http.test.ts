import test from 'ava'
import {rows} from './rows/personnel.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
