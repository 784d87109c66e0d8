// Finds tables in spreadsheets, matches their columns to those a module declares, and reads their rows. What is
// ambiguous becomes a question for the user.

export {findAnswerChoice, tableMessage, methodChoices} from './asking.ts'
export type {Column, KnownLayout, TableForm, ImportTarget, UnknownValueError, Vocabulary} from './form.ts'
export {hasKnownLayout} from './known-layouts.ts'
export {nearestNames} from './nearest-names.ts'
export {readLargeTable} from './read-large-table.ts'
export {type PlainTable, readTable, type ParsedTable} from './read-table.ts'
export {
  type ImportAnswers,
  type CellProblem,
  type ImportAnswerChoice,
  isExtraColumnRemark,
  type NoteKind,
  noteKinds,
  openQuestions,
  type ImportQuestion,
  type TableReadReport,
  type ImportRemark,
  type RowNote,
  decodeRowPosition,
  formatRowPositions,
} from './reading.ts'
export type {TableRow} from './rows.ts'
export {isTargetMismatchRemark, periodSheetName, buildAuditImportTarget, buildPeriodImportTarget, unattendedImportAnswers} from './target.ts'
export {cleanCell, isBlankOrDash, truncateAndMaskIds, wordKey} from './texts.ts'
export {joinThaiLineBreaks} from './values.ts'
export {sortChoicesBySimilarity, buildVocabulary} from './words.ts'
