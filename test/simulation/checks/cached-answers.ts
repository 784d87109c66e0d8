import {comparedAnswers} from '../../support/cached-answers.ts'
import {defineCheck} from './check.ts'

/** What the cache has kept through the day's changes is what the database says now. */
export const cachedAnswers = defineCheck({
  name: 'cache',
  compares: ['kept answers'],
  begin: (office, compare) => async () => {
    for (const {tables, isSame} of await comparedAnswers(office.program.deps.db))
      compare('kept answers', tables, isSame, true)
  },
})
