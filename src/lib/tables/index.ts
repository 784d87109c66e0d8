// Finds tables in spreadsheets, matches their columns to those a module declares, and reads their rows. What is
// ambiguous becomes a question for the user.

export type {
  Column,
  ColumnAllowedValues,
  ImportTableDefinition,
  ImportTarget,
  KnownTableLayout,
  UnknownValueError,
} from './form.ts'
export {hasKnownLayout} from './known-layouts.ts'
export {findSimilarNames} from './nearest-names.ts'
export {buildImportMessage, buildTranslatedAnswerChoices, findAnswerChoice} from './question-collector.ts'
export {readLargeTable} from './read-large-table.ts'
export {type ImportedTableExtract, type ParsedTable, readTable} from './read-table.ts'
export {
  type CellProblem,
  decodeRowPosition,
  formatRowPositions,
  type ImportAnswerChoice,
  type ImportAnswers,
  type ImportQuestion,
  type ImportRemark,
  type ImportRowNote,
  type ImportRowNoteKind,
  importRowNoteKinds,
  isExtraColumnRemark,
  listUnansweredImportQuestions,
  type TableReadReport,
} from './reading.ts'
export type {TableRow} from './rows.ts'
export {
  buildAuditImportTarget,
  buildPeriodImportTarget,
  periodSheetName,
} from './target.ts'
export {cleanCell, isBlankOrDash, normaliseForMatching, truncateAndMaskIds} from './texts.ts'
export {joinThaiLineBreaks} from './values.ts'
export {buildAcceptedWordsHint, buildAllowedValuesMatcher, sortChoicesBySimilarity} from './vocabulary.ts'
