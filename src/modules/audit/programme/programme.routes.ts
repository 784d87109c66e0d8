import {can, canSome, type Deps} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {shownBlocks} from '#services/approvals'
import {showDocument} from '#services/documents'
import {actionRoute, type Ctx, changing, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {readForm} from '#web/fields'
import {engagementsPath, hasReached} from '../engagement/engagement.ts'
import {proceduresInFile} from '../engagement/engagement-file.store.ts'
import {planSheet, programmeSheet} from '../engagement/engagement-plan.paper.ts'
import {teamOf} from '../engagement/read-engagement.ts'
import {mostOffered, takingPage} from './library.page.ts'
import {periodLeft} from './period.store.ts'
import {
  addProcedure,
  changeProcedure,
  copyEarlierProgramme,
  leaveUndone,
  moveProcedure,
  removeProcedure,
} from './procedure.actions.ts'
import {earlierProgramme} from './procedure.store.ts'
import {move, notDone, procedureForm, programmePath} from './procedure.ts'
import {notDonePage, procedurePage} from './procedure-form.page.ts'
import {keepInLibrary, takeFromLibrary} from './procedure-template.actions.ts'
import {countTemplates, listTemplates, templateSubjects} from './procedure-template.store.ts'
import {readLibraryFilter, taking} from './procedure-template.ts'
import {programmePage} from './programme.page.ts'
import {assertWorks, engagementOf, engagementReaderOf, type FileRead, fileOf} from './programme-reading.ts'
import {effectProgramme, returnProgramme, reviewProgramme, submitProgramme} from './programme-review.actions.ts'
import {returnForm, returnPage, reviewForm, reviewPage} from './programme-review.page.ts'
import {editionOf, fingerprint, openWay} from './programme-review.ts'
import {requestedProgrammeReview} from './review-people.ts'

/** Runs a change on the record named by the address. */
const change = changing(engagementOf, programmePath, 'programme.said.')

const one = `${engagementsPath}/:id`
const base = `${one}/programme`
const row = `${base}/procedures/:procedure`

/**
 * The work programme of an engagement: its procedures, taken from the library or an earlier programme, its signatures
 * and its prints.
 */
export function programmeRoutes(router: Routes, deps: Deps): void {
  router.get(base, (ctx) => showProgramme(ctx as Ctx, deps))
  router.get(`${base}/print`, (ctx) => showPrint(ctx as Ctx, deps, programmeSheet))
  router.get(`${one}/plan/print`, (ctx) => showPrint(ctx as Ctx, deps, planSheet))
  formRoute(router, {
    path: `${base}/procedures/new`,
    action: `${base}/procedures`,
    show: (ctx, formState) => showProcedure(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'added', (tx, id) => addProcedure(tx, id, readForm(procedureForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${row}/edit`,
    show: (ctx, formState) => showProcedure(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'changed', (tx, id) =>
        changeProcedure(tx, id, procedureIn(ctx), readForm(procedureForm, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${row}/not-done`,
    show: (ctx, formState) => showNotDone(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'leftUndone', (tx, id) =>
        leaveUndone(tx, id, procedureIn(ctx), readForm(notDone, ctx.state.body)),
      ),
  })
  actionRoute(router, `${row}/not-done/removal`, (ctx) =>
    change(ctx, deps, 'resumed', (tx, id) =>
      leaveUndone(tx, id, procedureIn(ctx), {reason: null, version: Number(ctx.state.body.version)}),
    ),
  )
  actionRoute(router, `${row}/position`, (ctx) =>
    change(ctx, deps, 'moved', (tx, id) => moveProcedure(tx, id, procedureIn(ctx), readForm(move, ctx.state.body))),
  )
  actionRoute(router, `${row}/removal`, (ctx) =>
    change(ctx, deps, 'removed', (tx, id) => removeProcedure(tx, id, procedureIn(ctx))),
  )
  actionRoute(router, `${row}/library`, (ctx) =>
    change(ctx, deps, 'kept', (tx, id) => keepInLibrary(tx, id, procedureIn(ctx))),
  )
  formRoute(router, {
    path: `${base}/library`,
    show: (ctx, formState) => showTaking(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'taken', (tx, id) => takeFromLibrary(tx, id, readForm(taking, ctx.state.body).ids)),
  })
  actionRoute(router, `${base}/copy`, (ctx) => change(ctx, deps, 'copied', copyEarlierProgramme))
  actionRoute(router, `${base}/submission`, (ctx) => change(ctx, deps, 'submitted', submitProgramme))
  actionRoute(router, `${base}/effect`, (ctx) => change(ctx, deps, 'effected', effectProgramme))
  formRoute(router, {
    path: `${base}/review`,
    show: (ctx, formState) => showReview(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'approved', (tx, id) => reviewProgramme(tx, id, readForm(reviewForm, ctx.state.body))),
  })
  formRoute(router, {
    path: `${base}/return`,
    show: (ctx, formState) => showReturn(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'returned', (tx, id) => returnProgramme(tx, id, readForm(returnForm, ctx.state.body))),
  })
}

const procedureIn = (ctx: Ctx): string => String(ctx.params.procedure)

async function showProgramme(ctx: Ctx, deps: Deps): Promise<void> {
  const {db, clock} = deps
  const read = await fileOf(ctx, deps)
  const earlier = await earlierProgramme(db, read.engagement)
  const page = programmePage(
    {
      ...read,
      asked: await requestedProgrammeReview(db, read.file, clock.today()),
      earlier: earlier
        ? {
            ...earlier,
            procedures: await proceduresInFile(db, earlier.id),
            period: await periodLeft(db, read.engagement, clock.today()),
          }
        : null,
    },
    engagementReaderOf(ctx, deps),
  )
  show(ctx, deps, 'audit/programme/show', page)
}

async function showPrint(ctx: Ctx, deps: Deps, draw: typeof planSheet): Promise<void> {
  const read = await fileOf(ctx, deps)
  const sheet = await draw(deps, read)
  await showDocument(ctx, deps, 'audit/programme/print', {...sheet, blocks: shownBlocks(sheet.blocks)})
}

/** What a form needs that only the team may see. */
async function workedOn(ctx: Ctx, deps: Deps): Promise<FileRead> {
  const read = await fileOf(ctx, deps)
  assertWorks(read, engagementReaderOf(ctx, deps))
  if (hasReached(read.engagement, 'final-report')) throw conflict('programme.problem.reported')
  return read
}

function rowIn(ctx: Ctx, {file}: FileRead) {
  const found = file.procedures.find(({id}) => id === procedureIn(ctx))
  if (!found) throw notFound()
  return found
}

async function showProcedure(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const read = await workedOn(ctx, deps)
  const found = ctx.params.procedure ? rowIn(ctx, read) : null
  const {small} = read.file
  const on = teamOf(small, deps.clock.today())
  const before = small.member.find(({who}) => who === found?.officialId)
  const people = before && !on.some(({who}) => who === before.who) ? [...on, before] : on
  const team = people.map(({who, whoName}) => ({value: who ?? '', label: whoName ?? ''}))
  const page = procedurePage({engagement: read.engagement, row: found, team}, formState, translatorFor(ctx))
  show(ctx, deps, 'form', page, formState.status)
}

async function showNotDone(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const read = await workedOn(ctx, deps)
  const page = notDonePage(read.engagement, rowIn(ctx, read), formState, translatorFor(ctx))
  show(ctx, deps, 'form', page, formState.status)
}

async function showTaking(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {engagement, file} = await workedOn(ctx, deps)
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'ProcedureTemplate')) throw forbidden()
  const filter = {...readLibraryFilter(ctx.query), withdrawn: false}
  const found = {
    filter,
    rows: await listTemplates(deps.db, ability, filter, {after: null, limit: mostOffered}),
    subjects: await templateSubjects(deps.db, ability, false),
    total: await countTemplates(deps.db, ability, filter),
  }
  const period = await periodLeft(deps.db, engagement, deps.clock.today())
  const page = takingPage({...found, engagement, period, held: file.procedures}, formState, translatorFor(ctx))
  show(ctx, deps, 'audit/programme/library', page, formState.status)
}

async function showReview(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {file, ...reviewed} = await reviewedBy(ctx, deps)
  const page = reviewPage(
    {...reviewed, count: file.procedures.length, risks: file.matrix.length},
    formState,
    translatorFor(ctx),
  )
  show(ctx, deps, 'form', page, formState.status)
}

async function showReturn(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  show(ctx, deps, 'form', returnPage(await reviewedBy(ctx, deps), formState, translatorFor(ctx)), formState.status)
}

/** For readers to whom a way of review is open. The programme's page tells the others why none is. */
async function reviewedBy(ctx: Ctx, deps: Deps) {
  const {engagement, file} = await fileOf(ctx, deps)
  const {ability, actor} = ctx.state.caller
  if (!can(ability, 'review', 'Engagement', engagement)) throw forbidden('programme.problem.notReviewer')
  const params = await requestedProgrammeReview(deps.db, file, deps.clock.today())
  const way = openWay(file, params, actor.accountId)
  return {engagement, file, way, content: fingerprint(file), edition: editionOf(file)}
}
