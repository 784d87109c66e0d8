import type {Action} from '#core'
import type {DefinePages} from '#web'
import {readForm} from '#web/fields'
import {reportPath, reviewSubject} from '../control.ts'
import {finder, passage, radios, stepRoute, valuesOf} from '../step.ts'
import {recordOf} from './report.routes.ts'
import {reports, reviewOf} from './report.store.ts'
import {opinions, reviewInput} from './report.ts'
import {signReview, versionOfBoth, writeReview} from './review.actions.ts'

export const reviewRoutes: DefinePages = (router, deps) => {
  const found = (action: Action<'ControlReview'>) => finder(deps, reports, reviewSubject, action)
  stepRoute(router, deps, {
    path: `${reportPath(':id')}/review`,
    name: 'review',
    find: found('write'),
    async form(report, t) {
      const review = await reviewOf(deps.db, report.id)
      const texts = ['risksSeen', 'observations'].map((name) => passage(name, {max: 8000, rows: 6, optional: true}))
      return {
        record: recordOf(report, t),
        fields: [radios('opinion', opinions, t), ...texts],
        values: valuesOf(review ?? {}),
        version: review?.version ?? 0,
      }
    },
    async act(tx, {id}, body, version) {
      await writeReview(tx, id, readForm(reviewInput, body), version)
      return reportPath(id)
    },
  })
  stepRoute(router, deps, {
    path: `${reportPath(':id')}/review/signature`,
    name: 'sign',
    find: found('sign'),
    async form(report, t) {
      const review = await reviewOf(deps.db, report.id)
      const opinion = t(review ? `control.opinion.${review.opinion}` : 'layout.none')
      return {record: recordOf(report, t), version: versionOfBoth(report, review), words: {opinion}}
    },
    async act(tx, {id}, _body, version) {
      await signReview(tx, deps, id, version)
      return reportPath(id)
    },
  })
}
