import {roles} from '../access/actor.ts'
import type {Slice} from '../slice.ts'
import {tableAnswers} from './answer/answer.ts'
import {sentTables} from './sent/sent.ts'

export const tables: Slice = {
  name: 'tables',
  pages: {
    under: ['settings', 'tables'],
    async read() {
      const [{answerRoutes}, {sentRoutes}] = await Promise.all([
        import('./answer/answer.routes.ts'),
        import('./sent/sent.routes.ts'),
      ])
      return (router, parts) => {
        answerRoutes(router, parts)
        sentRoutes(router, parts)
      }
    },
  },
  abilities({actor, allow, has}) {
    if (has(...roles) || actor.officialId !== null) allow('read', 'SentTable', {accountId: actor.accountId})
  },
  records: {...sentTables.record, ...tableAnswers.record},
}
