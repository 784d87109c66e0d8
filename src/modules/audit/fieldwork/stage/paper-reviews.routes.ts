// The form that reviews all signed working papers of an engagement.
import {can, type Deps} from '#core'
import {forbidden} from '#lib'
import type {Ctx, Routes} from '#web'
import {buildFieldError} from '#web/fields'
import {paperReviewsPath, workingPapersPath} from '../paper/working-paper.ts'
import {loadEngagementWithDetails} from '../programme/programme-loaders.ts'
import {
  adaptPaperReviewFields,
  buildPaperReviewSections,
  loadReviewablePapers,
  paperReviewFields,
  reviewTickedPapers,
} from './paper-reviews.ts'
import {
  assertCombinedVersionUnchanged,
  calculateCombinedVersion,
  createEngagementStageForms,
  sectionedFormView,
} from './stage-form.ts'

async function load(ctx: Ctx, deps: Deps) {
  const read = await loadEngagementWithDetails(ctx, deps)
  if (!can(ctx.state.caller.ability, 'review', 'Engagement', read.engagement)) throw forbidden()
  const papers = await loadReviewablePapers(ctx, deps, read)
  return {...read, papers, version: calculateCombinedVersion(papers)}
}

export function paperReviewsRoutes(router: Routes, deps: Deps): void {
  createEngagementStageForms(router, deps)('paperReviews', {
    path: paperReviewsPath(':id'),
    load: (ctx: Ctx) => load(ctx, deps),
    elsewhere: ({engagement, papers}) =>
      papers.length > 0
        ? null
        : {location: workingPapersPath(engagement.id), flash: {key: 'stage.note.nothingToReview'}},
    fields: paperReviewFields,
    adapt: ({papers}) => adaptPaperReviewFields(papers),
    version: (read) => read.version,
    ...sectionedFormView(({papers}: Awaited<ReturnType<typeof load>>, t) => buildPaperReviewSections(papers, t)),
    check: ({reviews = []}) =>
      reviews.some(({reviewed}) => reviewed) ? [] : [buildFieldError('', 'stage.problem.noneReviewed')],
    run(tx, read, input, {version}) {
      assertCombinedVersionUnchanged(read, version)
      return reviewTickedPapers(tx, read.papers, input)
    },
  })
}
