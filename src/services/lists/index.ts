// Lists: the page, its filters, its paging, its sorting, its counts and its export, served from one declaration.
export type {ListSource} from './arrange-rows.ts'
export {arrangeList} from './arranged-list.ts'
export {arrangeSheet, splitRowsIntoBatches} from './arranged-sheet.ts'
export {listRoutes, sendSheet, exportSheetFile} from './list.routes.ts'
export {type ColumnValue, hiddenValue, type ListColumn} from './list-column.ts'
export {plainList} from './plain-list.ts'
export {mediaTypes, maxDirectExportRows, streamSheetChunks, type Sheet, type ExportFileFormat, type SheetLoader, type SheetQuery} from './sheet.ts'
