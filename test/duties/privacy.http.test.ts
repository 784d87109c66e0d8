import test from 'ava'
import {rows} from './rows/privacy.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
