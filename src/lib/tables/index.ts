// Finds tables in spreadsheets, matches their columns to those a module declares, and reads their rows. What is
// ambiguous becomes a question for the user.

export {chosen, message, methodChoices} from './asking.ts'
export type {Column, KnownLayout, TableForm, Target, Unknown, Vocabulary} from './form.ts'
export {hasKnownLayout} from './known-layouts.ts'
export {nearestNames} from './nearest-names.ts'
export {readLargeTable} from './read-large-table.ts'
export {type PlainTable, readTable, type Table} from './read-table.ts'
export {
  type Answers,
  type CellProblem,
  type Choice,
  isOfExtraColumn,
  type NoteKind,
  noteKinds,
  openQuestions,
  type Question,
  type Reading,
  type Remark,
  type RowNote,
  rowAt,
  rowsNamed,
} from './reading.ts'
export type {TableRow} from './rows.ts'
export {isOfOtherTarget, periodSheetName, targetOfAudit, targetOfDays, unattended} from './target.ts'
export {cleanCell, isNothing, shown, wordKey} from './texts.ts'
export {unbroken} from './values.ts'
export {nearestFirst, vocabularyOf} from './words.ts'
