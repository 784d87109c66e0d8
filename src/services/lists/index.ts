// Lists: the page, its filters, its paging and its export, served from one declaration.
export {listRoutes} from './list.routes.ts'
export {plainList} from './plain-list.ts'
