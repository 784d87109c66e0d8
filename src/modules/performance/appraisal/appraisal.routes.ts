import {canSome, type Deps} from '#core'
import {forbidden, idPattern, idsOf} from '#lib'
import {formerNameParts, formerOfficialNames, formerUnitNames} from '#modules/personnel'
import {holderOn} from '#services/approvals'
import {showDocument} from '#services/documents'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import type {Day} from '#thai'
import {type Ctx, formGroup, panelsOf, queryOf, type Routes, readerOf, show} from '#web'
import {reviewForm} from './appraisal.actions.ts'
import {appraisalPage, type FormContent} from './appraisal.page.ts'
import {appraisalDocument} from './appraisal.paper.ts'
import {developmentOf, grievancesOf, itemsOfShares, namesOf, reviewsOf, sharesOfForm} from './appraisal.store.ts'
import {
  agreementPath,
  appraisalSubject,
  assessmentsPath,
  formPath,
  resultSubject,
  reviewsPath,
  seenForms,
  shareSubject,
} from './appraisal.ts'
import {appraisalFormRoutes, formOf} from './appraisal-form.routes.ts'
import {assessmentsPage, followingShown, reviewsPage} from './tasks.page.ts'
import {formsToReview, nextToAssess, sharesToAssess} from './tasks.store.ts'

const one = formPath(':id')

export function appraisalRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: assessmentsPath,
    view: 'performance/appraisal/tasks',
    page: (ctx) => loadAssessments(ctx, deps),
  })
  listRoutes(router, deps, {
    path: reviewsPath,
    view: 'performance/appraisal/tasks',
    page: (ctx) => loadReviews(ctx, deps),
  })
  formGroup(router, deps, {messages: 'appraisal', back: () => reviewsPath})('agreement', {
    postTo: agreementPath,
    load(ctx) {
      if (!canSome(ctx.state.caller.ability, 'review', appraisalSubject)) throw forbidden()
      return seenForms(queryOf(ctx).forms ?? '')
    },
    async run(tx, seen) {
      for (const {id, version} of seen) await reviewForm(tx, id, {agrees: true, reason: null, version})
    },
    flash: (_, seen) => ({key: 'appraisal.said.agreedToAll', values: {count: seen.length}}),
  })
  router.get(one, (ctx) => showForm(ctx, deps))
  router.get(`${one}/print`, async (ctx) => {
    const whole = await readWhole(ctx, deps)
    const {unitId, toldOn} = whole.form
    const governor = await holderOn(deps, deps.db, 'governor', unitId, toldOn ?? deps.clock.today())
    const document = appraisalDocument(whole, ctx.state.caller.ability, governor?.name)
    await showDocument(ctx, deps, 'performance/appraisal/print', document)
  })
  appraisalFormRoutes(router, deps)
}

async function showForm(ctx: Ctx, deps: Deps): Promise<void> {
  const content = {...(await readWhole(ctx, deps)), history: await historyOf(ctx, deps, String(ctx.params.id))}
  const panels = await panelsOf(deps, ctx.state.caller, {subject: resultSubject, id: content.form.id}, ctx.state.lang)
  const reader = readerOf(ctx, deps)
  const following = followingShown(await nextToAssess(deps.db, reader.ability, content.shares, reader.today))
  show(ctx, deps, 'performance/appraisal/show', {...appraisalPage(content, reader), panels, following})
}

/** Loads the appraisal identified in the URL with its segments, items, reviews, development needs and grievances. */
async function readWhole(ctx: Ctx, deps: Deps): Promise<FormContent> {
  const form = await formOf(ctx, deps)
  const shares = await sharesOfForm(deps.db, form.id)
  const people = [form.assessorId, form.reviewerId, form.upperId, ...shares.map(({assessorId}) => assessorId)]
  const units = shares.map(({unitId}) => unitId)
  const whole = {
    form,
    shares,
    items: await itemsOfShares(deps.db, idsOf(shares)),
    reviews: await reviewsOf(deps.db, form.id),
    development: await developmentOf(deps.db, form.id),
    grievances: await grievancesOf(deps.db, ctx.state.caller.ability, form.id),
    names: await namesOf(deps.db, people, units),
  }
  return form.toldOn ? withNamesOn(deps, whole, form.toldOn) : whole
}

/**
 * Replaces the names of people and units with those valid on `day`, so that a finished appraisal keeps the names under
 * which it was signed.
 */
async function withNamesOn({db}: Deps, {form, names, ...rest}: FormContent, day: Day): Promise<FormContent> {
  const units = await formerUnitNames(db, [form.unitId, ...names.keys()], day)
  const [own] = (await formerNameParts(db, [form.officialId], day)).values()
  return {
    ...rest,
    form: {...form, ...own, unitName: units.get(form.unitId) ?? form.unitName},
    names: new Map([...names, ...units, ...(await formerOfficialNames(db, [...names.keys()], day))]),
  }
}

/** Loads the events of an appraisal and, if the user may see the result, those of the result. */
async function historyOf(ctx: Ctx, deps: Deps, id: string) {
  const {caller, lang} = ctx.state
  const form = await timelineFor(deps, caller, appraisalSubject, id, lang)
  const result = await timelineFor(deps, caller, resultSubject, id, lang)
  const events = [...form.events, ...result.events].sort((a, b) => b.at.localeCompare(a.at))
  return {events, all: form.all}
}

const afterOf = (ctx: Ctx): string | null => {
  const {after = ''} = queryOf(ctx)
  return idPattern.test(after) ? after : null
}

async function loadAssessments(ctx: Ctx, deps: Deps) {
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'assess', shareSubject)) throw forbidden()
  const params = {done: queryOf(ctx).show === 'done', after: afterOf(ctx)}
  const rows = await sharesToAssess(deps.db, reader.ability, params)
  return assessmentsPage(rows, params, reader)
}

async function loadReviews(ctx: Ctx, deps: Deps) {
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'review', appraisalSubject)) throw forbidden()
  const after = afterOf(ctx)
  const rows = await formsToReview(deps.db, reader.ability, after)
  return reviewsPage(rows, after, reader)
}
