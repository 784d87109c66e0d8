// Lists: the page, its filters, its paging, its sorting, its counts and its export, served from one declaration.
export type {ListSource} from './arrange-rows.ts'
export {arrangeListRows} from './arranged-data.ts'
export {applyListSortAndGrouping, arrangePrintedRows} from './arranged-list.ts'
export {buildSortedOrGroupedExport, splitRowsIntoBatches} from './arranged-sheet.ts'
export {isRowSelectionParameter} from './arrangement.ts'
export {hasDateRange} from './date-range.ts'
export {exportSheetFile, listRoutes, sendSpreadsheetExport} from './list.routes.ts'
export {type ColumnValue, hiddenValue, type ListColumn} from './list-column.ts'
export {buildListExport, buildListExportLink} from './list-export.ts'
export {defineSimpleListPage} from './plain-list.ts'
export {hasRefusedFilters, refuseFiltersOnPage} from './refused-filters.ts'
export {
  type ExportFileFormat,
  maxDirectExportRows,
  mediaTypes,
  type SpreadsheetExport,
  type SpreadsheetExportLoader,
  type SpreadsheetExportParams,
  streamSheetChunks,
  translateSheet,
  translateTable,
} from './sheet.ts'
