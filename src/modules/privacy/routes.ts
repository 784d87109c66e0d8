import type {PageRouteRegistrar} from '#web'
import {processingActivityRoutes} from './activity/activity.routes.ts'
import {breachRoutes} from './breach/breach.routes.ts'
import {overviewRoutes} from './overview.routes.ts'
import {requestRoutes} from './request/request.routes.ts'

export const routes: PageRouteRegistrar = (router, deps) => {
  processingActivityRoutes(router, deps)
  requestRoutes(router, deps)
  breachRoutes(router, deps)
  overviewRoutes(router, deps)
}
