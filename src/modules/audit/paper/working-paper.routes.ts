import {can, type Deps, transact} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {timelineFor} from '#services/history'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {resultsInPrint, resultsOfPage} from '../analysis/in-paper.page.ts'
import {wayOf} from '../programme/review-way.ts'
import {readerOf} from '../reader.ts'
import {crossReferenceRoutes} from './cross-reference.routes.ts'
import {evidenceRoutes} from './evidence.routes.ts'
import {editPaperForm, newPaperForm, reviewForm} from './paper-form.page.ts'
import {type PaperFilter, papersPage} from './paper-index.page.ts'
import {allPapers, countByState, listPapers, papersByState, papersPageSize} from './paper-list.store.ts'
import {indexPrint, paperPrint} from './paper-print.page.ts'
import {requestedPaperReview} from './paper-review.ts'
import {changePaper, paperRoute, papersRoute, unitNameOf} from './paper-route.ts'
import {reviewPaper, signPaper} from './paper-sign-off.actions.ts'
import {paperFileHeadOf, paperFileOf, paperOf, readPaper, writtenFileOf} from './read-paper.ts'
import {reviewNoteRoutes} from './review-note.routes.ts'
import {sampleRoutes} from './sample.routes.ts'
import {editPaper, openPaper, removePaper} from './working-paper.actions.ts'
import {paperPage} from './working-paper.page.ts'
import {lastReference, procedureChoices, visiblePaperById} from './working-paper.store.ts'
import {
  nextReference,
  paperPath,
  paperReviewed,
  paperSigned,
  paperStates,
  papersPath,
  workingPaper,
} from './working-paper.ts'

/** The working papers of an engagement. Fixed addresses are registered before those with a paper's id. */
export function workingPaperRoutes(router: Routes, deps: Deps): void {
  router.get('/audit/papers/:paperId', (ctx) => leadToPaper(ctx as Ctx, deps))
  router.get(papersRoute, (ctx) => showIndex(ctx as Ctx, deps))
  router.get(`${papersRoute}/print`, (ctx) => printIndex(ctx as Ctx, deps))
  formRoute(router, {
    path: `${papersRoute}/new`,
    action: papersRoute,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(paperRoute, (ctx) => showPaper(ctx as Ctx, deps))
  router.get(`${paperRoute}/print`, (ctx) => printPaper(ctx as Ctx, deps))
  formRoute(router, {
    path: `${paperRoute}/edit`,
    show: (ctx, formState) => showEdit(ctx, deps, formState),
    submit: (ctx) =>
      changePaper(ctx, deps, 'paper.said.saved', (tx, id, paperId) =>
        editPaper(tx, id, paperId, readForm(workingPaper, ctx.state.body)),
      ),
  })
  actionRoute(router, `${paperRoute}/signature`, (ctx) =>
    changePaper(ctx, deps, 'paper.said.signed', (tx, id, paperId) =>
      signPaper(tx, id, paperId, readForm(paperSigned, ctx.state.body)),
    ),
  )
  formRoute(router, {
    path: `${paperRoute}/review`,
    show: (ctx, formState) => showReview(ctx, deps, formState),
    submit: (ctx) =>
      changePaper(ctx, deps, 'paper.said.reviewed', (tx, id, paperId) =>
        reviewPaper(tx, id, paperId, readForm(paperReviewed, ctx.state.body)),
      ),
  })
  actionRoute(router, `${paperRoute}/removal`, (ctx) => submitRemoval(ctx, deps))
  evidenceRoutes(router, deps)
  sampleRoutes(router, deps)
  reviewNoteRoutes(router, deps)
  crossReferenceRoutes(router, deps)
}

/** Leads to a paper from the trail, which knows only its id. */
async function leadToPaper(ctx: Ctx, deps: Deps): Promise<void> {
  const id = String(ctx.params.paperId)
  const row = idPattern.test(id) ? await visiblePaperById(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  ctx.status = 303
  ctx.redirect(paperPath(row))
}

function filterOf({state, notes, mine, procedure}: Ctx['query']): PaperFilter {
  const known = paperStates.find((each) => each === state)
  return {
    ...(known ? {state: known} : {}),
    ...(notes ? {notes: 'yes' as const} : {}),
    ...(mine ? {mine: 'yes' as const} : {}),
    ...(typeof procedure === 'string' && idPattern.test(procedure) ? {procedure} : {}),
  }
}

const cursor = /^[A-Z]{1,4}-\d{4}\.\d{3}$/

async function showIndex(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability, actor} = ctx.state.caller
  const {engagement, writes} = await paperFileHeadOf(ctx, deps)
  const filter = filterOf(ctx.query)
  const asked = String(ctx.query.after ?? '')
  const after = cursor.test(asked) ? asked : undefined
  const mine = filter.mine ? (actor.accountId ?? '') : undefined
  const of = {engagementId: engagement.id, unitId: engagement.unitId}
  const rows = await listPapers(deps.db, ability, {...filter, ...of, mine, after})
  const hasAll = after === undefined && rows.length <= papersPageSize && Object.keys(filter).length === 0
  const counts = hasAll ? countByState(rows) : await papersByState(deps.db, engagement.id)
  const read = {engagement, writes, rows, counts, filter, onFirst: after === undefined}
  show(ctx, deps, 'audit/paper/index', papersPage(read, readerOf(ctx, deps)))
}

async function printIndex(ctx: Ctx, deps: Deps): Promise<void> {
  const {engagement} = await paperFileOf(ctx, deps)
  const {ability} = ctx.state.caller
  const rows = await allPapers(deps.db, ability, {engagementId: engagement.id, unitId: engagement.unitId})
  await showDocument(
    ctx,
    deps,
    'audit/paper/print',
    indexPrint(engagement, rows, await unitNameOf(deps, engagement.unitId)),
  )
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const engagement = await writtenFileOf(ctx, deps, formState)
  const procedures = await procedureChoices(deps.db, engagement.id)
  const asked = String(ctx.query.procedure ?? '')
  const procedureId = procedures.find(({id}) => id === asked)?.id ?? null
  const reference = nextReference(await lastReference(deps.db, engagement.id))
  const page = newPaperForm({engagement, procedures, reference, procedureId}, formState, translatorFor(ctx))
  show(ctx, deps, 'audit/paper/edit', page, formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const {engagement} = await paperFileOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const id = await openPaper(tx, engagement.id, readForm(workingPaper, ctx.state.body))
    return paperPath({engagementId: engagement.id, id})
  })
  return {location, flash: {key: 'paper.said.opened'}, created: true}
}

async function showPaper(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const read = await readPaper(ctx, deps)
  const history = await timelineFor(deps, caller, 'WorkingPaper', read.paper.id, lang)
  const reader = {...readerOf(ctx, deps), accountId: caller.actor.accountId}
  const results = await resultsOfPage(deps.db, read, reader)
  show(ctx, deps, 'audit/paper/show', {...paperPage(read, history, reader), results})
}

async function printPaper(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readPaper(ctx, deps)
  const unitName = await unitNameOf(deps, read.engagement.unitId)
  const annex = await resultsInPrint(deps.db, ctx.state.caller.ability, read.paper)
  await showDocument(ctx, deps, 'audit/paper/print', paperPrint(read, unitName, annex))
}

async function showEdit(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const engagement = await writtenFileOf(ctx, deps, formState)
  const paper = await paperOf(ctx, deps, engagement.id)
  const procedures = await procedureChoices(deps.db, engagement.id)
  const {accountId} = ctx.state.caller.actor
  const page = editPaperForm({engagement, paper, procedures, accountId}, formState, translatorFor(ctx))
  show(ctx, deps, 'audit/paper/edit', page, formState.status)
}

async function showReview(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability, actor} = ctx.state.caller
  const {engagement} = await paperFileOf(ctx, deps)
  const paper = await paperOf(ctx, deps, engagement.id)
  if (!can(ability, 'review', 'Engagement', engagement)) throw forbidden()
  const params = await requestedPaperReview(deps.db, engagement, paper, deps.clock.today())
  const way = wayOf(params, actor.accountId)
  if (paper.state === 'draft') throw conflict('paper.problem.notSigned')
  if (way === null) throw forbidden('paper.problem.noWay')
  show(ctx, deps, 'form', reviewForm({engagement, paper}, way, formState, translatorFor(ctx)), formState.status)
}

async function submitRemoval(ctx: Ctx, deps: Deps): Promise<Done> {
  const {engagement} = await paperFileOf(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await removePaper(tx, engagement.id, String(ctx.params.paperId))
    return papersPath(engagement.id)
  })
  return {location, flash: {key: 'paper.said.removed'}}
}
