// Reads and writes spreadsheets and CSV files as rows of cells, within limits on their size.

export {
  type Cell,
  formatCellAsText,
  formatNumberWithoutExponent,
  isDateCell,
  isUnreadableCell,
  looksLikeHeadingRow,
  type MergedRange,
  type PackedRows,
  type Row,
  type Sheet,
  type UnreadableCell,
} from './cell.ts'
export {decodedTextToCell, decodeText, decodeTextChunks} from './encoding.ts'
export {
  acceptedSheetExtensions,
  detectSheetFormat,
  detectSheetKind,
  type SheetFormat,
  sheetMediaTypes,
} from './file-kind.ts'
export {
  binaryWorkbookTooLargeRefusal,
  checkFileSize,
  corruptSheetRefusal,
  encryptedSheetRefusal,
  extraRowAllowance,
  maxCellCharacters,
  maxSheetRowNumber,
  type SheetLimits,
  sheetLimits,
  sheetLimitsMessage,
  tooManyColumnsRefusal,
  tooManyRowsRefusal,
  tooManySheetsRefusal,
  unreadableBinaryRefusal,
  unzippedSizeTooLargeRefusal,
} from './limits.ts'
export {clearCellsHiddenByMerges, parseMergedRange} from './merged-cells.ts'
export {iterateRowsBetween, packRows, rowsPerPackedBlock, unpackRows} from './packed-rows.ts'
export {readSheets} from './read-sheet.ts'
export {isoToDateCell, serialToDateCell} from './serial-day.ts'
export {parseSheetsInWorker, serveSheetParserInWorker} from './sheet-thread.ts'
export {formatSheetName} from './workbook-frame.ts'
export {createBatchedSender, createWorkerQueue, runInWorker, serveWorkerTasks} from './worker.ts'
export {streamCsv} from './write-csv.ts'
export {streamWorkbook, writeWorkbook} from './write-workbook.ts'
export {columnName, type ExportCellValue, getNumberFormatCode, type NumberFormat} from './written-cell.ts'
