import {defineCheck} from './check.ts'

/** What the cache has kept through the day's changes is what the database says now. */
export const cachedAnswers = defineCheck({
  name: 'cache',
  compares: ['kept answers'],
  begin: (office, compare) => async () => {
    for (const {tables, isSame} of await office.program.cachedAnswers()) compare('kept answers', tables, isSame, true)
  },
})
