import type {PageRouteRegistrar} from '#web'
import {amendmentRoutes} from './amendment/amendment.routes.ts'
import {letterRunRoutes} from './line/letter-run.routes.ts'
import {salaryLineRoutes} from './line/line.routes.ts'
import {salaryOrderRoutes} from './order/order.routes.ts'
import {poolRoutes} from './pool/pool.routes.ts'
import {roundListRoutes, roundRoutes} from './round/round.routes.ts'
import {salaryTableRoutes} from './table/salary-table.routes.ts'

/** Registers the salary pages. The order matters, because the first route that matches a URL is used. */
export const routes: PageRouteRegistrar = (router, deps) => {
  amendmentRoutes(router, deps)
  roundListRoutes(router, deps)
  salaryTableRoutes(router, deps)
  salaryLineRoutes(router, deps)
  roundRoutes(router, deps)
  poolRoutes(router, deps)
  salaryOrderRoutes(router, deps)
  letterRunRoutes(router, deps)
}
