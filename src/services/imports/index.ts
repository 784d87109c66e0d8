// Imports uploaded tables, asks the user about unrecognised columns and values, and saves the answers.
import type {Module} from '#core'
import {tableAnswers} from './answer/answer.ts'
import {uploadedTables} from './sent/sent.ts'

export {loadSavedImportAnswers, hashQuestionKey, type ImportScope, saveImportAnswers} from './answer/answer.ts'
export {matchAnswersToQuestions, type QuestionView, buildQuestionViews} from './question-views.ts'
export {buildRejectedRowsWorkbook} from './refused-workbook.ts'
export {
  deleteUploadedFile,
  receiveTable,
  assertTableHasRows,
  calculateUploadExpiry,
  saveImportReading,
  loadUploadedFile,
  parseTableFile,
} from './sent/sent.actions.ts'
export type {ImportHandler, UploadReference} from './sent/sent.intake.ts'
export {buildImportPanel, tableUploadField} from './sent/sent.page.ts'
export {type ImportParameters, findUploadedTable} from './sent/sent.ts'
export {type ColumnProblem, collectColumnProblems, formatColumnProblem, parsePreviewVersion} from './whole-table.ts'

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
      const [{importAnswerRoutes}, {tableUploadRoutes}] = await Promise.all([
        import('./answer/answer.routes.ts'),
        import('./sent/sent.routes.ts'),
      ])
      return (router, deps) => {
        importAnswerRoutes(router, deps)
        tableUploadRoutes(router, deps)
      }
    },
  },
  records: {...uploadedTables.record, ...tableAnswers.record},
}

export {listExportedHeadings, sendExampleWorkbook} from './example-workbook.ts'
export {importPreviewOptions, buildImportFormOptions} from './receiving.ts'
export {countRowNotes, differingFields, noteExistingRow, addRowNote} from './row-notes.ts'
export {type RowCheckResult, readAllRowsOrReject} from './whole-table.ts'
