import {type Action, can, canSome, inWork, type Parts} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {timelineFor} from '#services/history'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  formRoute,
  type Given,
  panelsOf,
  queryOf,
  type Routes,
  show,
} from '#web'
import {readForm} from '#web/fields'
import {readerOf} from '../reader.ts'
import {
  acknowledge,
  dropDevelopment,
  fileGrievance,
  planDevelopment,
  recordOutcome,
  recordReviewOnPaper,
  recordToldOnPaper,
  reviewForm as reviewAppraisal,
} from './appraisal.actions.ts'
import {appraisalPage, type FormContent} from './appraisal.page.ts'
import {appraisalPaper} from './appraisal.paper.ts'
import {
  developmentOf,
  grievancesOf,
  itemsOfShares,
  namesOf,
  reviewsOf,
  sharesOfForm,
  visibleAppraisal,
} from './appraisal.store.ts'
import {
  acknowledgement,
  agreementAddress,
  appraisalSubject,
  assessmentsAddress,
  developmentForm,
  formAddress,
  grievanceForm,
  grievanceSubject,
  outcomeForm,
  resultSubject,
  reviewForm,
  reviewOnPaperForm,
  reviewsAddress,
  seenForms,
  shareSubject,
  toldOnPaperForm,
} from './appraisal.ts'
import {
  developmentPage,
  grievancePage,
  outcomePage,
  reviewOnPaperPage,
  reviewPage,
  toldOnPaperPage,
} from './appraisal-form.page.ts'
import {assessmentsPage, followingShown, reviewsPage} from './tasks.page.ts'
import {formsToReview, nextToAssess, sharesToAssess} from './tasks.store.ts'

const one = formAddress(':id')
const change = changing(formOf, formAddress, 'appraisal.said.')

export function appraisalRoutes(router: Routes, parts: Parts): void {
  router.get(assessmentsAddress, (ctx) => showAssessments(ctx as Ctx, parts))
  router.get(reviewsAddress, (ctx) => showReviews(ctx as Ctx, parts))
  actionRoute(router, agreementAddress, async (ctx) => {
    if (!canSome(ctx.state.caller.ability, 'review', appraisalSubject)) throw forbidden()
    const seen = seenForms(queryOf(ctx).forms ?? '')
    const location = await inWork(parts, callerOf(ctx), async (work) => {
      for (const {id, version} of seen) await reviewAppraisal(work, id, {agrees: true, reason: null, version})
      return reviewsAddress
    })
    return {location, said: {key: 'appraisal.said.agreedToAll', values: {count: seen.length}}}
  })
  router.get(one, (ctx) => showForm(ctx as Ctx, parts))
  router.get(`${one}/print`, async (ctx) => {
    const paper = appraisalPaper(await readWhole(ctx as Ctx, parts), (ctx as Ctx).state.caller.ability)
    await showDocument(ctx as Ctx, parts, 'performance/appraisal/print', paper)
  })
  formRoute(router, {
    path: `${one}/review`,
    show: (ctx, given) => showOwn(ctx, parts, 'review', given, reviewPage),
    submit: (ctx) =>
      change(ctx, parts, 'reviewed', (work, id) => reviewAppraisal(work, id, readForm(reviewForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/review/paper`,
    show: (ctx, given) => showOwn(ctx, parts, 'transcribe', given, reviewOnPaperPage),
    submit: (ctx) =>
      change(ctx, parts, 'reviewed', (work, id) =>
        recordReviewOnPaper(work, id, readForm(reviewOnPaperForm, ctx.state.body)),
      ),
  })
  actionRoute(router, `${one}/acknowledgement`, (ctx) =>
    change(ctx, parts, 'acknowledged', (work, id) =>
      acknowledge(work, id, readForm(acknowledgement, ctx.state.body).version),
    ),
  )
  formRoute(router, {
    path: `${one}/paper`,
    show: (ctx, given) => showOwn(ctx, parts, 'witness', given, toldOnPaperPage),
    submit: (ctx) =>
      change(ctx, parts, 'toldOnPaper', (work, id) =>
        recordToldOnPaper(work, id, readForm(toldOnPaperForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/development/new`,
    action: `${one}/development`,
    show: (ctx, given) => showOwn(ctx, parts, 'develop', given, developmentPage),
    submit: (ctx) =>
      change(ctx, parts, 'planned', (work, id) => planDevelopment(work, id, readForm(developmentForm, ctx.state.body))),
  })
  actionRoute(router, `${one}/development/:entry/removal`, (ctx) =>
    change(ctx, parts, 'dropped', (work, id) => dropDevelopment(work, id, String(ctx.params.entry))),
  )
  formRoute(router, {
    path: `${one}/grievances/new`,
    action: `${one}/grievances`,
    show: (ctx, given) => showOwn(ctx, parts, 'grieve', given, grievancePage),
    submit: (ctx) =>
      change(ctx, parts, 'grieved', (work, id) => fileGrievance(work, id, readForm(grievanceForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/grievances/:grievance`,
    show: (ctx, given) => showOutcome(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'decided', (work, id) =>
        recordOutcome(work, id, String(ctx.params.grievance), readForm(outcomeForm, ctx.state.body)),
      ),
  })
}

/** The form in the address. @throws Refusal not-found, also where the reader may not see it */
export async function formOf(ctx: Ctx, parts: Parts) {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleAppraisal(parts.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showForm(ctx: Ctx, parts: Parts): Promise<void> {
  const read = {...(await readWhole(ctx, parts)), history: await historyOf(ctx, parts, String(ctx.params.id))}
  const panels = await panelsOf(parts, ctx.state.caller, {subject: resultSubject, id: read.form.id}, ctx.state.lang)
  const reader = readerOf(ctx, parts)
  const following = followingShown(await nextToAssess(parts.db, reader.ability, read.shares, reader.today))
  show(ctx, parts, 'performance/appraisal/show', {...appraisalPage(read, reader), panels, following})
}

/** The form in the address with everything that belongs to it. */
async function readWhole(ctx: Ctx, parts: Parts): Promise<FormContent> {
  const form = await formOf(ctx, parts)
  const shares = await sharesOfForm(parts.db, form.id)
  const people = [form.assessorId, form.reviewerId, form.upperId, ...shares.map(({assessorId}) => assessorId)]
  const units = shares.map(({unitId}) => unitId)
  return {
    form,
    shares,
    items: await itemsOfShares(
      parts.db,
      shares.map(({id}) => id),
    ),
    reviews: await reviewsOf(parts.db, form.id),
    development: await developmentOf(parts.db, form.id),
    grievances: await grievancesOf(parts.db, ctx.state.caller.ability, form.id),
    names: await namesOf(parts.db, people, units),
  }
}

/** The events of the form and, if the reader may see it, of its result. */
async function historyOf(ctx: Ctx, parts: Parts, id: string) {
  const {caller, lang} = ctx.state
  const form = await timelineFor(parts, caller, appraisalSubject, id, lang)
  const result = await timelineFor(parts, caller, resultSubject, id, lang)
  const events = [...form.events, ...result.events].sort((a, b) => b.at.localeCompare(a.at))
  return {events, all: form.all}
}

type OwnPage = typeof reviewPage

/** Opens a form only for people who may send it. */
async function showOwn(
  ctx: Ctx,
  parts: Parts,
  action: Action<'Appraisal'>,
  given: Given,
  page: OwnPage,
): Promise<void> {
  const form = await formOf(ctx, parts)
  if (given.values === null && !can(ctx.state.caller.ability, action, appraisalSubject, form)) throw forbidden()
  show(ctx, parts, 'form', page(form, given, readerOf(ctx, parts)), given.status)
}

async function showOutcome(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const form = await formOf(ctx, parts)
  const reader = readerOf(ctx, parts)
  const rows = await grievancesOf(parts.db, reader.ability, form.id)
  const row = rows.find(({id}) => id === ctx.params.grievance)
  if (!row) throw notFound()
  if (!can(reader.ability, 'keep', grievanceSubject, row)) throw forbidden()
  show(ctx, parts, 'form', outcomePage(form, row, given, reader), given.status)
}

const afterOf = (ctx: Ctx): string | null => {
  const {after = ''} = queryOf(ctx)
  return idPattern.test(after) ? after : null
}

async function showAssessments(ctx: Ctx, parts: Parts): Promise<void> {
  const reader = readerOf(ctx, parts)
  if (!canSome(reader.ability, 'assess', shareSubject)) throw forbidden()
  const asked = {done: queryOf(ctx).show === 'done', after: afterOf(ctx)}
  const rows = await sharesToAssess(parts.db, reader.ability, asked)
  show(ctx, parts, 'performance/appraisal/tasks', assessmentsPage(rows, asked, reader))
}

async function showReviews(ctx: Ctx, parts: Parts): Promise<void> {
  const reader = readerOf(ctx, parts)
  if (!canSome(reader.ability, 'review', appraisalSubject)) throw forbidden()
  const after = afterOf(ctx)
  const rows = await formsToReview(parts.db, reader.ability, after)
  show(ctx, parts, 'performance/appraisal/tasks', reviewsPage(rows, after, reader))
}
