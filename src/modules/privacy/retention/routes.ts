import type {DefinePages} from '#web'
import {disposalRoutes} from './disposal.routes.ts'
import {holdRoutes} from './hold.routes.ts'
import {listingRoutes} from './listing.routes.ts'
import {periodRoutes} from './period.routes.ts'

export const routes: DefinePages = (router, parts) => {
  periodRoutes(router, parts)
  listingRoutes(router, parts)
  disposalRoutes(router, parts)
  holdRoutes(router, parts)
}
