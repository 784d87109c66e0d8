// Finds tables in spreadsheets, matches their columns to those a module declares, and reads their rows. What is
// ambiguous becomes a question for the user.

export type {Column, ImportTarget, KnownLayout, TableForm, UnknownValueError, Vocabulary} from './form.ts'
export {hasKnownLayout} from './known-layouts.ts'
export {nearestNames} from './nearest-names.ts'
export {findAnswerChoice, methodChoices, tableMessage} from './question-collector.ts'
export {readLargeTable} from './read-large-table.ts'
export {type ParsedTable, type PlainTable, readTable} from './read-table.ts'
export {
  type CellProblem,
  decodeRowPosition,
  formatRowPositions,
  type ImportAnswerChoice,
  type ImportAnswers,
  type ImportQuestion,
  type ImportRemark,
  isExtraColumnRemark,
  type NoteKind,
  noteKinds,
  openQuestions,
  type RowNote,
  type TableReadReport,
} from './reading.ts'
export type {TableRow} from './rows.ts'
export {
  buildAuditImportTarget,
  buildPeriodImportTarget,
  isTargetMismatchRemark,
  periodSheetName,
  unattendedImportAnswers,
} from './target.ts'
export {cleanCell, isBlankOrDash, truncateAndMaskIds, wordKey} from './texts.ts'
export {joinThaiLineBreaks} from './values.ts'
export {buildVocabulary, sortChoicesBySimilarity} from './vocabulary.ts'
