// Reads and writes spreadsheets and CSV files as rows of cells, within limits on their size.

export {
  type BadCell,
  type Cell,
  isBadCell,
  isDateCell,
  isTextRow,
  type MergedRange,
  type PackedRows,
  plainDigits,
  type Row,
  type Sheet,
  formatCellAsText,
} from './cell.ts'
export {decodeText, textCell, decodeTextChunks} from './encoding.ts'
export {acceptedSheetExtensions, sheetMediaTypes, type SheetFormat, detectSheetFormat, detectSheetKind} from './file-kind.ts'
export {
  binaryTooLarge,
  checkFileSize,
  corruptSheetRefusal,
  encryptedSheetRefusal,
  inflatedSizeRefusal,
  type SheetLimits,
  maxSheetRowNumber,
  sheetLimits,
  sheetLimitsMessage,
  maxCellCharacters,
  extraRowAllowance,
  tooManyColumns,
  tooManyRows,
  tooManySheets,
  unreadableBinaryRefusal,
} from './limits.ts'
export {parseMergedRange, clearCoveredCells} from './merged-cells.ts'
export {packRows, rowsPerPackedBlock, rowsBetween, unpackRows} from './packed-rows.ts'
export {readSheets} from './read-sheet.ts'
export {isoToDateCell, serialToDateCell} from './serial-day.ts'
export {serveSheetParser, parseSheetsInWorker} from './sheet-thread.ts'
export {serveWorkerTasks, runInWorker, sendInPieces} from './worker.ts'
export {streamCsv} from './write-csv.ts'
export {streamWorkbook, writeWorkbook} from './write-workbook.ts'
export {columnName, type WrittenCell} from './written-cell.ts'
