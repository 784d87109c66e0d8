// Reads and writes spreadsheets and CSV files as rows of cells, within limits on their size.

export {
  type BadCell,
  type Cell,
  isBadCell,
  isDateCell,
  isTextRow,
  type Merge,
  type Packed,
  plainDigits,
  type Row,
  type Sheet,
  textOf,
} from './cell.ts'
export {decodeText, textCell, textPieces} from './encoding.ts'
export {acceptedSheets, mediaTypes, type SheetFormat, sheetFormat, sheetKind} from './file-kind.ts'
export {
  binaryTooLarge,
  checkFileSize,
  corrupt,
  encrypted,
  inflatesTooFar,
  type Limits,
  lastRow,
  limits,
  limitsMessage,
  longestText,
  rowsBeside,
  tooManyColumns,
  tooManyRows,
  tooManySheets,
  unreadBinary,
} from './limits.ts'
export {readMerge, withoutHidden} from './merged-cells.ts'
export {pack, packedAtOnce, rowsBetween, unpack} from './packed-rows.ts'
export {readSheets} from './read-sheet.ts'
export {isoDay, serialDay} from './serial-day.ts'
export {answerWithSheets, sheetsFromThread} from './sheet-thread.ts'
export {answer, inWorker, sendInPieces} from './worker.ts'
export {csvPieces} from './write-csv.ts'
export {workbookPieces, writeWorkbook} from './write-workbook.ts'
export {columnName, type WrittenCell} from './written-cell.ts'
