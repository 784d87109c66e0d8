import type {DefinePages} from '../platform/slice.ts'
import {deskRoutes} from './desk/desk.routes.ts'
import {entryRoutes} from './entry/entry.routes.ts'
import {listRoutes} from './list/list.routes.ts'
import {matterRoutes} from './matter/matter.routes.ts'

export const routes: DefinePages = (router, parts) => {
  deskRoutes(router, parts)
  listRoutes(router, parts)
  entryRoutes(router, parts)
  matterRoutes(router, parts)
}
