import {serveBulkAction} from '#services/bulk-actions'
import type {PageRouteRegistrar} from '#web'
import {ruleChangeRoutes} from './change/change.routes.ts'
import {bulkActions} from './follow-up/follow-up.bulk.ts'
import {followUpRoutes} from './follow-up/follow-up.routes.ts'
import {forecastRoutes} from './forecast/forecast.routes.ts'
import {lookBackRoutes} from './look-back/look-back.routes.ts'
import {parameterRoutes} from './office-parameter.routes.ts'
import {resultRoutes} from './result.routes.ts'
import {ruleRoutes} from './rule.routes.ts'
import {statementRoutes} from './statement/statement.routes.ts'
import {yearRoutes} from './year.routes.ts'

/** All routes of the compliance module, in matching order. */
export const routes: PageRouteRegistrar = (router, deps) => {
  for (const action of bulkActions) serveBulkAction(router, deps, action)
  resultRoutes(router, deps)
  followUpRoutes(router, deps)
  statementRoutes(router, deps)
  ruleRoutes(router, deps)
  ruleChangeRoutes(router, deps)
  forecastRoutes(router, deps)
  lookBackRoutes(router, deps)
  yearRoutes(router, deps)
  parameterRoutes(router, deps)
}
