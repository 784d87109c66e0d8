import test from 'ava'
import {rows} from './rows/control.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
