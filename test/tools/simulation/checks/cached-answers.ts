import {defineSimulationCheck} from './check.ts'

/** Checks that cached query results still match the database after the day's changes. */
export const queryCacheCheck = defineSimulationCheck({
  name: 'cache',
  compares: ['kept answers'],
  begin: (office, compare) => async () => {
    for (const {tables, isSame} of await office.program.cachedAnswers()) compare('kept answers', tables, isSame, true)
  },
})
