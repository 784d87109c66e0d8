import test from 'ava'
import {rows} from './rows/committees.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
