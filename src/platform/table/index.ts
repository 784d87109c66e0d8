import type {Slice} from '../slice.ts'
import {tableAnswers} from './answer/answer.ts'
import {sentTables} from './sent/sent.ts'

declare module '../access/ability.ts' {
  interface Permissions {
    SentTable: 'read'
    TableAnswer: 'read' | 'keep'
  }
}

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
  records: {...sentTables.record, ...tableAnswers.record},
}
