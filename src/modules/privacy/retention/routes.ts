import type {PageRouteRegistrar} from '#web'
import {disposalRoutes} from './disposal.routes.ts'
import {holdRoutes} from './hold.routes.ts'
import {periodRoutes} from './period.routes.ts'

export const routes: PageRouteRegistrar = (router, deps) => {
  periodRoutes(router, deps)
  disposalRoutes(router, deps)
  holdRoutes(router, deps)
}
