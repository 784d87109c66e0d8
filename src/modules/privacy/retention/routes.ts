import type {PageRouteRegistrar} from '#web'
import {disposalRoutes} from './disposal.routes.ts'
import {legalHoldRoutes} from './hold.routes.ts'
import {retentionPeriodRoutes} from './period.routes.ts'
import {disposalsAfterRestoreRoutes} from './restore.routes.ts'

export const routes: PageRouteRegistrar = (router, deps) => {
  retentionPeriodRoutes(router, deps)
  disposalRoutes(router, deps)
  legalHoldRoutes(router, deps)
  disposalsAfterRestoreRoutes(router, deps)
}
