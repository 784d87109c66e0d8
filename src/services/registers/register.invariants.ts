import {defineInvariant} from '#core'
import type {Day} from '#thai'
import {listManualEntryDates} from './register.store.ts'
import {registerYear} from './register.ts'

/** A number that was entered by hand is dated in its register's year, and not after today. */
export const registerEntryDates = defineInvariant({
  name: 'registers.register',
  record: 'Register',
  table: 'register',
  correctedBy: 'edit',
  load: async (db, ids) =>
    [...Map.groupBy(await listManualEntryDates(db, ids), ({registerId}) => registerId)].map(([id, entries]) => ({
      id,
      entries,
    })),
  check: ({entries}: {entries: {year: number; number: number; takenOn: Day}[]}, today) =>
    entries
      .filter(({year, takenOn}) => takenOn > today || registerYear(takenOn) !== year)
      .map(({year, number, takenOn}) => ({
        key: String(number),
        field: 'takenOn',
        message:
          takenOn > today ? {key: 'register.problem.notYet'} : {key: 'register.problem.otherYear', values: {year}},
      })),
})
