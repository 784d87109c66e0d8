// Imports uploaded tables, asks the user about unrecognised columns and values, and saves the answers.
import type {Module} from '#core'
import {savedImportAnswers} from './answer/answer.ts'
import {uploadedTables} from './upload/upload.ts'

export {hashQuestionKey, type ImportScope, loadSavedImportAnswers, saveImportAnswers} from './answer/answer.ts'
export {checkImportConfirmation} from './confirmation-check.ts'
export {importOperation, previewedImportOperations} from './import-operation.ts'
export {buildQuestionViews, matchAnswersToQuestions, type QuestionView} from './question-views.ts'
export {buildRejectedRowsWorkbook} from './refused-workbook.ts'
export {
  assertTableHasRows,
  calculateUploadExpiry,
  deleteUploadedFile,
  loadUploadedFile,
  parseTableFile,
  receiveUploadedTable,
  saveImportParseResult,
} from './upload/upload.actions.ts'
export type {ImportHandler, UploadReference} from './upload/upload.intake.ts'
export {buildImportPanel, tableUploadField} from './upload/upload.page.ts'
export {findUploadedTable, type ImportParameters} from './upload/upload.ts'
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
        import('./upload/upload.routes.ts'),
      ])
      return (router, deps) => {
        importAnswerRoutes(router, deps)
        tableUploadRoutes(router, deps)
      }
    },
  },
  lists: async () => [
    (await import('./answer/answer.list.ts')).importAnswerList,
    (await import('./upload/upload.list.ts')).uploadList,
  ],
  records: {...uploadedTables.record, ...savedImportAnswers.record},
}

export {listExportedHeadings, sendExampleWorkbook} from './example-workbook.ts'
export {addAlreadyExistsRowNote, addRowNote, countRowNotes, listDifferingFields} from './row-notes.ts'
export {buildImportFormOptions, importPreviewOptions} from './upload-form.ts'
export {type RowCheckResult, readAllRowsOrReject} from './whole-table.ts'
