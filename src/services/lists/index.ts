// Lists: the page, its filters, its paging and its export, served from one declaration.
export {listRoutes, sendSheet, takeSheet} from './list.routes.ts'
export {plainList} from './plain-list.ts'
export {mediaTypes, mostDirect, piecesOf, type Sheet, type SheetForm, type SheetOf, type SheetQuery} from './sheet.ts'
