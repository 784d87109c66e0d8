import {type Action, can, canSome, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {timelineFor} from '#services/history'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  type FormState,
  formRoute,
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
  agreementPath,
  appraisalSubject,
  assessmentsPath,
  developmentForm,
  formPath,
  grievanceForm,
  grievanceSubject,
  outcomeForm,
  resultSubject,
  reviewForm,
  reviewOnPaperForm,
  reviewsPath,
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

const one = formPath(':id')
const change = changing(formOf, formPath, 'appraisal.said.')

export function appraisalRoutes(router: Routes, deps: Deps): void {
  router.get(assessmentsPath, (ctx) => showAssessments(ctx as Ctx, deps))
  router.get(reviewsPath, (ctx) => showReviews(ctx as Ctx, deps))
  actionRoute(router, agreementPath, async (ctx) => {
    if (!canSome(ctx.state.caller.ability, 'review', appraisalSubject)) throw forbidden()
    const seen = seenForms(queryOf(ctx).forms ?? '')
    const location = await transact(deps, callerOf(ctx), async (tx) => {
      for (const {id, version} of seen) await reviewAppraisal(tx, id, {agrees: true, reason: null, version})
      return reviewsPath
    })
    return {location, flash: {key: 'appraisal.said.agreedToAll', values: {count: seen.length}}}
  })
  router.get(one, (ctx) => showForm(ctx as Ctx, deps))
  router.get(`${one}/print`, async (ctx) => {
    const paper = appraisalPaper(await readWhole(ctx as Ctx, deps), (ctx as Ctx).state.caller.ability)
    await showDocument(ctx as Ctx, deps, 'performance/appraisal/print', paper)
  })
  formRoute(router, {
    path: `${one}/review`,
    show: (ctx, formState) => showOwn(ctx, deps, 'review', formState, reviewPage),
    submit: (ctx) =>
      change(ctx, deps, 'reviewed', (tx, id) => reviewAppraisal(tx, id, readForm(reviewForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/review/paper`,
    show: (ctx, formState) => showOwn(ctx, deps, 'transcribe', formState, reviewOnPaperPage),
    submit: (ctx) =>
      change(ctx, deps, 'reviewed', (tx, id) =>
        recordReviewOnPaper(tx, id, readForm(reviewOnPaperForm, ctx.state.body)),
      ),
  })
  actionRoute(router, `${one}/acknowledgement`, (ctx) =>
    change(ctx, deps, 'acknowledged', (tx, id) =>
      acknowledge(tx, id, readForm(acknowledgement, ctx.state.body).version),
    ),
  )
  formRoute(router, {
    path: `${one}/paper`,
    show: (ctx, formState) => showOwn(ctx, deps, 'witness', formState, toldOnPaperPage),
    submit: (ctx) =>
      change(ctx, deps, 'toldOnPaper', (tx, id) =>
        recordToldOnPaper(tx, id, readForm(toldOnPaperForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/development/new`,
    action: `${one}/development`,
    show: (ctx, formState) => showOwn(ctx, deps, 'develop', formState, developmentPage),
    submit: (ctx) =>
      change(ctx, deps, 'planned', (tx, id) => planDevelopment(tx, id, readForm(developmentForm, ctx.state.body))),
  })
  actionRoute(router, `${one}/development/:entry/removal`, (ctx) =>
    change(ctx, deps, 'dropped', (tx, id) => dropDevelopment(tx, id, String(ctx.params.entry))),
  )
  formRoute(router, {
    path: `${one}/grievances/new`,
    action: `${one}/grievances`,
    show: (ctx, formState) => showOwn(ctx, deps, 'grieve', formState, grievancePage),
    submit: (ctx) =>
      change(ctx, deps, 'grieved', (tx, id) => fileGrievance(tx, id, readForm(grievanceForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${one}/grievances/:grievance`,
    show: (ctx, formState) => showOutcome(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'decided', (tx, id) =>
        recordOutcome(tx, id, String(ctx.params.grievance), readForm(outcomeForm, ctx.state.body)),
      ),
  })
}

/** The form in the address. @throws Refusal not-found, also where the reader may not see it */
export async function formOf(ctx: Ctx, deps: Deps) {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleAppraisal(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showForm(ctx: Ctx, deps: Deps): Promise<void> {
  const read = {...(await readWhole(ctx, deps)), history: await historyOf(ctx, deps, String(ctx.params.id))}
  const panels = await panelsOf(deps, ctx.state.caller, {subject: resultSubject, id: read.form.id}, ctx.state.lang)
  const reader = readerOf(ctx, deps)
  const following = followingShown(await nextToAssess(deps.db, reader.ability, read.shares, reader.today))
  show(ctx, deps, 'performance/appraisal/show', {...appraisalPage(read, reader), panels, following})
}

/** The form in the address with everything that belongs to it. */
async function readWhole(ctx: Ctx, deps: Deps): Promise<FormContent> {
  const form = await formOf(ctx, deps)
  const shares = await sharesOfForm(deps.db, form.id)
  const people = [form.assessorId, form.reviewerId, form.upperId, ...shares.map(({assessorId}) => assessorId)]
  const units = shares.map(({unitId}) => unitId)
  return {
    form,
    shares,
    items: await itemsOfShares(
      deps.db,
      shares.map(({id}) => id),
    ),
    reviews: await reviewsOf(deps.db, form.id),
    development: await developmentOf(deps.db, form.id),
    grievances: await grievancesOf(deps.db, ctx.state.caller.ability, form.id),
    names: await namesOf(deps.db, people, units),
  }
}

/** The events of the form and, if the reader may see it, of its result. */
async function historyOf(ctx: Ctx, deps: Deps, id: string) {
  const {caller, lang} = ctx.state
  const form = await timelineFor(deps, caller, appraisalSubject, id, lang)
  const result = await timelineFor(deps, caller, resultSubject, id, lang)
  const events = [...form.events, ...result.events].sort((a, b) => b.at.localeCompare(a.at))
  return {events, all: form.all}
}

type OwnPage = typeof reviewPage

/** Opens a form only for people who may send it. */
async function showOwn(
  ctx: Ctx,
  deps: Deps,
  action: Action<'Appraisal'>,
  formState: FormState,
  page: OwnPage,
): Promise<void> {
  const form = await formOf(ctx, deps)
  if (formState.values === null && !can(ctx.state.caller.ability, action, appraisalSubject, form)) throw forbidden()
  show(ctx, deps, 'form', page(form, formState, readerOf(ctx, deps)), formState.status)
}

async function showOutcome(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const form = await formOf(ctx, deps)
  const reader = readerOf(ctx, deps)
  const rows = await grievancesOf(deps.db, reader.ability, form.id)
  const row = rows.find(({id}) => id === ctx.params.grievance)
  if (!row) throw notFound()
  if (!can(reader.ability, 'edit', grievanceSubject, row)) throw forbidden()
  show(ctx, deps, 'form', outcomePage(form, row, formState, reader), formState.status)
}

const afterOf = (ctx: Ctx): string | null => {
  const {after = ''} = queryOf(ctx)
  return idPattern.test(after) ? after : null
}

async function showAssessments(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'assess', shareSubject)) throw forbidden()
  const params = {done: queryOf(ctx).show === 'done', after: afterOf(ctx)}
  const rows = await sharesToAssess(deps.db, reader.ability, params)
  show(ctx, deps, 'performance/appraisal/tasks', assessmentsPage(rows, params, reader))
}

async function showReviews(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'review', appraisalSubject)) throw forbidden()
  const after = afterOf(ctx)
  const rows = await formsToReview(deps.db, reader.ability, after)
  show(ctx, deps, 'performance/appraisal/tasks', reviewsPage(rows, after, reader))
}
