// Lists: the page, filters, tables, charts, print and export of each follow from one declaration.
export {arrangeListRows} from './arranged-data.ts'
export {isColumnFilterParameter, listFilteredColumnNames} from './arrangement.ts'
export {
  type BulkAction,
  type BulkContext,
  type BulkOutcome,
  type BulkPlan,
  defineBulkAction,
  listBulkActions,
  listRefusals,
} from './bulk-action.ts'
export {buildDataCell} from './cells.ts'
export {applyFilterFormFields} from './filter-fields.ts'
export {loadListPage, serveList} from './list.routes.ts'
export {createListSheetLoader} from './list.sheet.ts'
export {
  defineList,
  isListReported,
  type List,
  type ListFilter,
  type ListQuery,
  type ListRequest,
  type ListSource,
  type OpenedList,
  type Report,
  reportAreas,
} from './list.ts'
export {
  ageInDays,
  type ColumnValue,
  fiscalYearColumn,
  hiddenValue,
  instantValues,
  type ListColumn,
  notApplicable,
  shareOfRecords,
  translatedCodes,
} from './list-column.ts'
export {buildListExportEvent, buildUncountedListExportEvent} from './list-export.store.ts'
export {buildListRequest, openListView, pickColumns, readPages} from './list-view.ts'
export {pageByOffset} from './offset-pages.ts'
export {resolvePeriodEnd} from './periods.ts'
export {readyReportPath, reportsPath, savedViewPath, savedViews, saveViewPath} from './saved-view.ts'
export {markSecretTitle} from './secrets.ts'
export {readListSelection} from './selection-totals.ts'
export {exportSheetFile, sendSpreadsheetExport} from './send-sheet.ts'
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
export {findListAt, readListedIds} from './ticks.ts'
