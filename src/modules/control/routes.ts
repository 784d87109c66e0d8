import {canSome} from '#core'
import {notFound} from '#lib'
import {type Ctx, type DefinePages, show, translatorFor} from '#web'
import {assessmentRoutes} from './assessment/assessment.routes.ts'
import {assessmentSubject, controlPath} from './control.ts'
import {overviewPage} from './overview.page.ts'
import {planRoutes} from './plan/plan.routes.ts'
import {reportRoutes} from './report/report.routes.ts'
import {reviewRoutes} from './report/review.routes.ts'

export const routes: DefinePages = (router, deps) => {
  router.get(controlPath, async (input) => {
    const ctx = input as Ctx
    if (!canSome(ctx.state.caller.ability, 'read', assessmentSubject)) throw notFound()
    show(ctx, deps, 'control/overview', await overviewPage(deps, ctx.state.caller, translatorFor(ctx)))
  })
  for (const define of [reportRoutes, reviewRoutes, assessmentRoutes, planRoutes]) define(router, deps)
}
