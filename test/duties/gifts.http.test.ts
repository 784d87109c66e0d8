import test from 'ava'
import {rows} from './rows/gifts.ts'
import {testRows} from './scenarios.ts'

testRows(test, rows)
