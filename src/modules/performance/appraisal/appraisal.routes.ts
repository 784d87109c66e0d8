import {canSome, type Deps} from '#core'
import {forbidden, pluckIds} from '#lib'
import {loadFormerNameParts, loadFormerOfficialNames, loadFormerUnitNames} from '#modules/personnel'
import {showDocument} from '#services/documents'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {findOfficeHolderOn} from '#services/signatures'
import type {Day} from '#thai'
import {type Ctx, formGroup, getPageViewerContext, loadRecordPanels, parseQueryParams, type Routes, show} from '#web'
import {reviewAppraisal} from './appraisal.actions.ts'
import {type AppraisalContent, appraisalPage} from './appraisal.page.ts'
import {appraisalDocument} from './appraisal.paper.ts'
import {
  listAppraisalDevelopmentNeeds,
  listAppraisalGrievances,
  listAppraisalItems,
  listAppraisalReviews,
  listAppraisalSegments,
  loadOfficialAndUnitNames,
} from './appraisal.store.ts'
import {
  appraisalFormPath,
  appraisalResultSubject,
  appraisalSubject,
  appraisalsToReviewPath,
  bulkAppraisalReviewPath,
  parseAppraisalIdVersionPairs,
} from './appraisal.ts'
import {appraisalFormRoutes, loadRequestedAppraisal} from './appraisal-form.routes.ts'
import {appraisalsToAssessList, appraisalsToReviewList} from './tasks.list.ts'
import {buildNextAppraiseeLink} from './tasks.page.ts'
import {findNextAppraisalSegmentToAssess} from './tasks.store.ts'

const appraisalRoutePattern = appraisalFormPath(':id')

export function appraisalRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, appraisalsToAssessList)
  serveList(router, deps, appraisalsToReviewList)
  formGroup(router, deps, {messages: 'appraisal', back: () => appraisalsToReviewPath})('agreement', {
    postTo: bulkAppraisalReviewPath,
    load(ctx) {
      if (!canSome(ctx.state.caller.ability, 'review', appraisalSubject)) throw forbidden()
      return parseAppraisalIdVersionPairs(parseQueryParams(ctx).forms ?? '')
    },
    async run(tx, seen) {
      for (const {id, version} of seen) await reviewAppraisal(tx, id, {agrees: true, reason: null, version})
    },
    flash: (_, seen) => ({key: 'appraisal.said.agreedToAll', values: {count: seen.length}}),
  })
  router.get(appraisalRoutePattern, (ctx) => showAppraisal(ctx, deps))
  router.get(`${appraisalRoutePattern}/print`, async (ctx) => {
    const whole = await loadAppraisalContent(ctx, deps)
    const {unitId, toldOn} = whole.form
    const governor = await findOfficeHolderOn(deps, deps.db, 'governor', unitId, toldOn ?? deps.clock.today())
    const document = appraisalDocument(whole, ctx.state.caller.ability, governor?.name)
    await showDocument(ctx, deps, 'performance/appraisal/print', document)
  })
  appraisalFormRoutes(router, deps)
}

async function showAppraisal(ctx: Ctx, deps: Deps): Promise<void> {
  const content = {
    ...(await loadAppraisalContent(ctx, deps)),
    history: await loadHistory(ctx, deps, String(ctx.params.id)),
  }
  const panels = await loadRecordPanels(
    deps,
    ctx.state.caller,
    {subject: appraisalResultSubject, id: content.form.id},
    ctx.state.lang,
  )
  const reader = getPageViewerContext(ctx, deps)
  const following = buildNextAppraiseeLink(
    await findNextAppraisalSegmentToAssess(deps.db, reader.ability, content.shares, reader.today),
  )
  show(ctx, deps, 'performance/appraisal/show', {...appraisalPage(content, reader), panels, following})
}

/** Loads the appraisal identified in the URL with its segments, items, reviews, development needs and grievances. */
async function loadAppraisalContent(ctx: Ctx, deps: Deps): Promise<AppraisalContent> {
  const form = await loadRequestedAppraisal(ctx, deps)
  const shares = await listAppraisalSegments(deps.db, form.id)
  const people = [form.assessorId, form.reviewerId, form.upperId, ...shares.map(({assessorId}) => assessorId)]
  const units = shares.map(({unitId}) => unitId)
  const whole = {
    form,
    shares,
    items: await listAppraisalItems(deps.db, pluckIds(shares)),
    reviews: await listAppraisalReviews(deps.db, form.id),
    development: await listAppraisalDevelopmentNeeds(deps.db, form.id),
    grievances: await listAppraisalGrievances(deps.db, ctx.state.caller.ability, form.id),
    names: await loadOfficialAndUnitNames(deps.db, people, units),
  }
  return form.toldOn ? withNamesOn(deps, whole, form.toldOn) : whole
}

/**
 * Replaces the names of people and units with those valid on `day`, so that a finished appraisal keeps the names under
 * which it was signed.
 */
async function withNamesOn({db}: Deps, {form, names, ...rest}: AppraisalContent, day: Day): Promise<AppraisalContent> {
  const units = await loadFormerUnitNames(db, [form.unitId, ...names.keys()], day)
  const [own] = (await loadFormerNameParts(db, [form.officialId], day)).values()
  return {
    ...rest,
    form: {...form, ...own, unitName: units.get(form.unitId) ?? form.unitName},
    names: new Map([...names, ...units, ...(await loadFormerOfficialNames(db, [...names.keys()], day))]),
  }
}

/** Loads the events of an appraisal and, if the user may see the result, those of the result. */
async function loadHistory(ctx: Ctx, deps: Deps, id: string) {
  const {caller, lang} = ctx.state
  const form = await loadTimeline(deps, caller, appraisalSubject, id, lang)
  const result = await loadTimeline(deps, caller, appraisalResultSubject, id, lang)
  const events = [...form.events, ...result.events].sort((a, b) => b.at.localeCompare(a.at))
  return {events, all: form.all}
}
