import {canSome, type Deps} from '#core'
import {forbidden} from '#lib'
import {scheduleJob} from '#services/jobs'
import {serveList} from '#services/lists'
import {type Ctx, field, formGroup, type Routes} from '#web'
import {compliancePaths} from '../addresses.ts'
import {validateDateInRange} from '../day-choice.ts'
import {forecastList} from './forecast.list.ts'
import {forecastDateRange} from './forecast.page.ts'
import {forecastJob} from './forecast.ts'

export function forecastRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, forecastList)
  formGroup(router, deps, {messages: 'forecast'})('make', {
    postTo: compliancePaths.forecast,
    load(ctx: Ctx) {
      if (!canSome(ctx.state.caller.ability, 'run', 'Check')) throw forbidden()
    },
    fields: {until: field.date()},
    check: ({until}) => validateDateInRange(until, forecastDateRange(deps.clock.today())),
    run: ({db, actor: {accountId}}, _, {until}) => scheduleJob(db, {kind: forecastJob, payload: {until}, accountId}),
    redirect: (id) => `/jobs/${id}`,
    flash: null,
  })
}
