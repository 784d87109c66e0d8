import {type Action, can} from '#core'
import {forbidden} from '#lib'
import {type Ctx, type DefinePages, loadById} from '#web'
import {reportPath, reviewSubject} from '../control.ts'
import {controlForms} from '../forms.ts'
import {crumbOf} from './report.routes.ts'
import {reports, reviewOf} from './report.store.ts'
import {checkReview, reviewFields} from './report.ts'
import {signReview, versionOfBoth, writeReview} from './review.actions.ts'

export const reviewRoutes: DefinePages = (router, deps) => {
  const form = controlForms(router, deps, crumbOf)
  const withReview = (action: Action<'ControlReview'>) => async (ctx: Ctx) => {
    const report = await loadById(deps, reports, 'read')(ctx)
    if (!can(ctx.state.caller.ability, action, reviewSubject, report)) throw forbidden()
    return {...report, review: await reviewOf(deps.db, report.id)}
  }
  form('review', {
    path: `${reportPath(':id')}/review`,
    load: withReview('write'),
    fields: reviewFields,
    values: ({review}) => review ?? {},
    version: ({review}) => review?.version ?? 0,
    check: checkReview,
    run: (tx, {id}, input, {version}) => writeReview(tx, id, input, version),
  })
  form('sign', {
    path: `${reportPath(':id')}/review/signature`,
    load: withReview('sign'),
    lead: ({review}, t) => ({opinion: t(review ? `control.opinion.${review.opinion}` : 'layout.none')}),
    version: (report) => versionOfBoth(report, report.review),
    run: (tx, {id}, _, {version}) => signReview(tx, deps, id, version),
  })
}
