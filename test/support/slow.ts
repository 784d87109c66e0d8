import type {TestFn} from 'ava'
import {marked} from './marks.ts'

/** For tests that `npm test` leaves to `npm run test:all`: `slow(test)('…', …)` or `slow(onceOf(test))('…', …)`. */
export const slow = (test: TestFn | TestFn['serial']): TestFn => marked('slow', test)
