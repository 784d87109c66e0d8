// Imports uploaded tables, asks the user about unrecognised columns and values, and saves the answers.
import type {Module} from '#core'
import {tableAnswers} from './answer/answer.ts'
import {sentTables} from './sent/sent.ts'

export {answersOf, markOf, type Office, remember} from './answer/answer.ts'
export {answeredBy, type QuestionView, questionViews} from './question-views.ts'
export {refusedWorkbook} from './refused-workbook.ts'
export {
  dropTable,
  receiveTable,
  refuseUnread,
  retainedUntil,
  saveImportReading,
  storedTable,
  tableIn,
} from './sent/sent.actions.ts'
export type {Intake, Taken} from './sent/sent.intake.ts'
export {readingPanel, tableUpload} from './sent/sent.page.ts'
export {type About, sentOf} from './sent/sent.ts'
export {type AtColumn, atColumns, problemText, versionSeen} from './whole-table.ts'

declare module '#core' {
  interface Permissions {
    SentTable: 'read'
    TableAnswer: 'read' | 'edit'
  }
}

export const imports: Module = {
  name: 'tables',
  pages: {
    under: ['settings', 'tables'],
    async read() {
      const [{answerRoutes}, {sentRoutes}] = await Promise.all([
        import('./answer/answer.routes.ts'),
        import('./sent/sent.routes.ts'),
      ])
      return (router, deps) => {
        answerRoutes(router, deps)
        sentRoutes(router, deps)
      }
    },
  },
  records: {...sentTables.record, ...tableAnswers.record},
}

export {exportedAs, sendExample} from './example-workbook.ts'
export {previewing, receiving} from './receiving.ts'
export {countNoted, differingFields, noteKnown, noteRow} from './row-notes.ts'
export {type Checked, wholeTable} from './whole-table.ts'
