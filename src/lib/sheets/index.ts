// Reads and writes spreadsheets and CSV files as rows of cells, within limits on their size.

export {
  type BadCell,
  type Cell,
  formatCellAsText,
  isBadCell,
  isDateCell,
  isTextRow,
  type MergedRange,
  type PackedRows,
  plainDigits,
  type Row,
  type Sheet,
} from './cell.ts'
export {decodeText, decodeTextChunks, textCell} from './encoding.ts'
export {
  acceptedSheetExtensions,
  detectSheetFormat,
  detectSheetKind,
  type SheetFormat,
  sheetMediaTypes,
} from './file-kind.ts'
export {
  binaryTooLarge,
  checkFileSize,
  corruptSheetRefusal,
  encryptedSheetRefusal,
  extraRowAllowance,
  inflatedSizeRefusal,
  maxCellCharacters,
  maxSheetRowNumber,
  type SheetLimits,
  sheetLimits,
  sheetLimitsMessage,
  tooManyColumns,
  tooManyRows,
  tooManySheets,
  unreadableBinaryRefusal,
} from './limits.ts'
export {clearCoveredCells, parseMergedRange} from './merged-cells.ts'
export {packRows, rowsBetween, rowsPerPackedBlock, unpackRows} from './packed-rows.ts'
export {readSheets} from './read-sheet.ts'
export {isoToDateCell, serialToDateCell} from './serial-day.ts'
export {parseSheetsInWorker, serveSheetParser} from './sheet-thread.ts'
export {runInWorker, sendInPieces, serveWorkerTasks} from './worker.ts'
export {streamCsv} from './write-csv.ts'
export {streamWorkbook, writeWorkbook} from './write-workbook.ts'
export {columnName, type WrittenCell} from './written-cell.ts'
