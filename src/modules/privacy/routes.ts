import type {DefinePages} from '#web'
import {processingActivityRoutes} from './activity/activity.routes.ts'
import {breachRoutes} from './breach/breach.routes.ts'
import {overviewRoutes} from './overview.routes.ts'
import {requestRoutes} from './request/request.routes.ts'

export const routes: DefinePages = (router, deps) => {
  processingActivityRoutes(router, deps)
  requestRoutes(router, deps)
  breachRoutes(router, deps)
  overviewRoutes(router, deps)
}
