import type {TestFn} from 'ava'
import {marked} from './marks.ts'

/** For Word files, database servers and single migrations, which `npm test` leaves to `npm run test:all`: `slow(test)('…', …)`. */
export const slow = (test: TestFn | TestFn['serial']): TestFn => marked('slow', test)
