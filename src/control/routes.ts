import {canSome} from '../platform/access/ability.ts'
import type {Ctx} from '../platform/http/context.ts'
import {show, wordsFor} from '../platform/http/page.ts'
import {notFound} from '../platform/refusal.ts'
import type {DefinePages} from '../platform/slice.ts'
import {assessmentRoutes} from './assessment/assessment.routes.ts'
import {assessmentSubject, controlAddress} from './control.ts'
import {overviewPage} from './overview.page.ts'
import {planRoutes} from './plan/plan.routes.ts'
import {reportRoutes} from './report/report.routes.ts'
import {reviewRoutes} from './report/review.routes.ts'

export const routes: DefinePages = (router, parts) => {
  router.get(controlAddress, async (given) => {
    const ctx = given as Ctx
    if (!canSome(ctx.state.caller.ability, 'read', assessmentSubject)) throw notFound()
    show(ctx, parts, 'control/overview', await overviewPage(parts, ctx.state.caller, wordsFor(ctx)))
  })
  for (const define of [reportRoutes, reviewRoutes, assessmentRoutes, planRoutes]) define(router, parts)
}
