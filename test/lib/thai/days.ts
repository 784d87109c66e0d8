// Date generators for property tests.
import * as fc from 'fast-check'
import {addDays, type Day} from '#thai'

/** Any day from 1 January 1858 (พ.ศ. 2401) to 31 December 2100 (พ.ศ. 2643). */
export const arbitraryDay: fc.Arbitrary<Day> = fc
  .integer({min: 0, max: 88_753})
  .map((count) => addDays('1858-01-01', count))
