import {z} from 'zod'
import {can, type Deps} from '#core'
import {forbidden, idPattern, notFound, orNotFound} from '#lib'
import {showDocument, showDraftDocument} from '#services/documents'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {loadOfficeNames} from '#services/signatures'
import {type Ctx, correctionReason, field, formGroup, getPageViewerContext, idParam, type Routes, show} from '#web'
import {buildAttachedResultBlocks, buildAttachedResultViews} from '../../analytics/analysis/attached-results.page.ts'
import {buildTickSheetPrintBlocks, loadTickSheetSummaries} from '../../analytics/sampling/tick-sheet.page.ts'
import {tickSheetRoutes} from '../../analytics/sampling/tick-sheet.routes.ts'
import {buildNotesForSigner} from '../../signer-notes.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import {crossReferencedRecordPath, formatCrossReferencedRecord} from './cross-reference.page.ts'
import {type CrossReferencedRecord, listCrossReferences, listReferenceableRecords} from './cross-reference.store.ts'
import {workingPaperListCrumbs} from './paper-index.page.ts'
import {listAllWorkingPapers} from './paper-list.store.ts'
import {buildWorkingPaperIndexPrint, buildWorkingPaperPrint} from './paper-print.page.ts'
import {
  createWorkingPaperFormGroup,
  withUnitNamesAsOfSignOff,
  workingPaperRoute,
  workingPapersRoute,
} from './paper-route.ts'
import {addReviewNote, answerReviewNote, clearReviewNote, withdrawReviewNote} from './paper-sign-off.actions.ts'
import {
  assertCanEditWorkingPapers,
  loadEngagementForWorkingPapers,
  loadWorkingPaperDetails,
  loadWorkingPaperWithEngagement,
} from './read-paper.ts'
import {sampleRoutes} from './sample.routes.ts'
import {addCrossReference, removeCrossReference} from './working-paper.actions.ts'
import {workingPaperList} from './working-paper.list.ts'
import {workingPaperPage} from './working-paper.page.ts'
import {findVisibleWorkingPaperById, listReviewNotes} from './working-paper.store.ts'
import {workingPaperPath} from './working-paper.ts'
import {evidenceRoutes, workingPaperFormRoutes} from './working-paper-form.routes.ts'

const noteRoute = `${workingPaperRoute}/notes/:noteId`

/** The notes that reviewers write on a working paper. */
function reviewNoteRoutes(router: Routes, deps: Deps): void {
  const form = createWorkingPaperFormGroup(router, deps)
  form('noted', {
    path: `${workingPaperRoute}/notes/new`,
    postTo: `${workingPaperRoute}/notes`,
    async load(ctx) {
      const file = await loadWorkingPaperWithEngagement(ctx, deps)
      if (!can(ctx.state.caller.ability, 'review', 'WorkingPaper', file.paper)) throw forbidden('paper.problem.noWay')
      return file
    },
    fields: {note: field.textarea(4000, {label: 'paper.note.one', rows: 5})},
    page: (_, t) => ({title: t('paper.note.add'), lead: t('paper.note.lead'), verb: t('paper.note.send')}),
    run: (tx, {engagement, paper}, input) => addReviewNote(tx, engagement.id, paper.id, input),
  })
  async function loadNote(ctx: Ctx) {
    const file = await loadWorkingPaperWithEngagement(ctx, deps)
    const note = (await listReviewNotes(deps.db, file.paper.id)).find(({id}) => id === ctx.params.noteId)
    if (!note) throw notFound()
    return {...file, note}
  }
  form('answered', {
    path: `${noteRoute}/answer`,
    load: loadNote,
    requireOpen: assertCanEditWorkingPapers,
    fields: {answer: field.textarea(4000, {label: 'paper.note.answer', rows: 5})},
    values: ({note}) => note,
    version: ({note}) => note.version,
    page: ({note}, t) => ({
      title: t('paper.note.reply'),
      lead: t('paper.note.asked', {name: note.notedByName, note: note.note}),
      verb: t('paper.note.sendAnswer'),
    }),
    run: (tx, {engagement, paper, note}, {answer}, {version}) =>
      answerReviewNote(tx, engagement.id, paper.id, note.id, {answer, version}),
  })
  form('withdrawal', {
    path: `${noteRoute}/mistake`,
    async load(ctx: Ctx) {
      const file = await loadNote(ctx)
      if (file.note.notedBy !== ctx.state.caller.actor.accountId) throw notFound()
      return file
    },
    fields: {reason: correctionReason},
    wording: 'auditCorrection.withdrawal',
    lead: ({note}) => ({what: note.note}),
    version: ({note}) => note.version,
    run: (tx, {engagement, paper, note}, {reason}, {version}) =>
      withdrawReviewNote(tx, engagement.id, paper.id, note.id, {reason, version}),
  })
  form('cleared', {
    postTo: `${noteRoute}/clearing`,
    run: (tx, {engagement, paper}, _, {param, version}) =>
      clearReviewNote(tx, engagement.id, paper.id, param('noteId'), {version}),
  })
}

/** Routes for an engagement's working papers. Fixed paths are registered before the paths that contain a paper's id. */
export function workingPaperRoutes(router: Routes, deps: Deps): void {
  router.get('/audit/papers/:paperId', (ctx) => redirectToPaper(ctx, deps))
  serveList(router, deps, workingPaperList)
  router.get(`${workingPapersRoute}/print`, (ctx) => printIndex(ctx, deps))
  workingPaperFormRoutes(router, deps)
  router.get(workingPaperRoute, (ctx) => showPaper(ctx, deps))
  router.get(`${workingPaperRoute}/print`, (ctx) => printPaper(ctx, deps))
  evidenceRoutes(router, deps)
  sampleRoutes(router, deps)
  tickSheetRoutes(router, deps)
  reviewNoteRoutes(router, deps)
  crossReferenceRoutes(router, deps)
}

/** Redirects to a working paper's page. The audit trail links here, because it stores only the paper's id. */
async function redirectToPaper(ctx: Ctx, deps: Deps): Promise<void> {
  const row = orNotFound(await findVisibleWorkingPaperById(deps.db, ctx.state.caller.ability, idParam(ctx, 'paperId')))
  ctx.status = 303
  ctx.redirect(workingPaperPath(row))
}

async function printIndex(ctx: Ctx, deps: Deps): Promise<void> {
  const {engagement} = await loadEngagementForWorkingPapers(ctx, deps)
  const {ability} = ctx.state.caller
  const rows = await listAllWorkingPapers(deps.db, ability, {engagementId: engagement.id, unitId: engagement.unitId})
  const {unit} = await loadOfficeNames(deps, deps.db, engagement.unitId, engagement.reportDecidedOn)
  await showDocument(ctx, deps, 'audit/paper/print', buildWorkingPaperIndexPrint(engagement, rows, unit))
}

async function showPaper(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const read = await loadWorkingPaperDetails(ctx, deps)
  const history = await loadTimeline(deps, caller, 'WorkingPaper', read.paper.id, lang)
  const reader = {...getPageViewerContext(ctx, deps), accountId: caller.actor.accountId}
  const results = await buildAttachedResultViews(deps.db, read, reader)
  const tickSheets = await loadTickSheetSummaries(deps.db, read, reader)
  show(ctx, deps, 'audit/paper/show', {...workingPaperPage(read, history, reader), results, tickSheets})
}

async function printPaper(ctx: Ctx, deps: Deps): Promise<void> {
  const {read, unitName} = await withUnitNamesAsOfSignOff(deps, await loadWorkingPaperDetails(ctx, deps))
  const annex = await buildAttachedResultBlocks(deps.db, ctx.state.caller.ability, read.paper)
  annex.push(...(await buildTickSheetPrintBlocks(deps.db, ctx.state.caller.ability, read.paper)))
  const model = buildWorkingPaperPrint(read, unitName, annex)
  if (read.paper.state === 'reviewed') return showDocument(ctx, deps, 'audit/paper/print', model)
  const notes = await buildNotesForSigner(ctx, async (t, lang) => {
    const results = await buildAttachedResultViews(deps.db, read, {ability: ctx.state.caller.ability, lang, t})
    return results.flatMap(({name, stale}) => (stale ? `${name}: ${stale.text}` : []))
  })
  await showDraftDocument(ctx, deps, 'audit/paper/print', model, notes)
}

const referencesRoute = `${engagementsPath}/:id/references/:fromId`

/** Accepts any text as the target id, because `addCrossReference` rejects unknown and empty ids. */
const anyText = z.unknown().transform((sent) => String(sent ?? ''))

/** Cross references between papers, findings and evidence. */
function crossReferenceRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'paper',
    flashOf: (name) => `paper.said.${name}`,
    async load(ctx) {
      const file = await loadEngagementForWorkingPapers(ctx, deps)
      return {...file, end: await loadReferenceSource(ctx, deps, file.engagement.id)}
    },
    above: ({engagement, end}, t) => [
      ...workingPaperListCrumbs(engagement, t),
      {
        label: end.kind === 'paper' ? `${end.label} ${end.title}` : formatCrossReferencedRecord(end, t),
        href: crossReferencedRecordPath(end, engagement.id),
      },
    ],
  })
  form('linked', {
    path: `${referencesRoute}/new`,
    postTo: referencesRoute,
    requireOpen: assertCanEditWorkingPapers,
    fields: {toId: field.custom({kind: 'select', label: 'paper.link.to'}, anyText)},
    async widgets({engagement, end}, t, ctx) {
      const ends = await listReferenceableRecords(deps.db, ctx.state.caller.ability, engagement.id)
      const links = await listCrossReferences(deps.db, engagement.id, [end.id])
      const taken = new Set([end.id, ...links.flatMap(({fromId, toId}) => [fromId, toId])])
      const others = ends.filter(({id, replaced}) => !taken.has(id) && !replaced)
      return {toId: {options: others.map((each) => ({value: each.id, label: formatCrossReferencedRecord(each, t)}))}}
    },
    page: (_, t) => ({title: t('paper.link.add'), lead: t('paper.link.lead'), verb: t('paper.link.add')}),
    run: (tx, {engagement, end}, {toId}) => addCrossReference(tx, engagement.id, end.id, toId),
  })
  form('unlinked', {
    postTo: `${referencesRoute}/:toId/removal`,
    run: (tx, {engagement, end}, _, {param}) => removeCrossReference(tx, engagement.id, end.id, param('toId')),
  })
}

/** Loads the working paper or finding named in the URL, as the source of a cross-reference. */
async function loadReferenceSource(ctx: Ctx, deps: Deps, engagementId: string): Promise<CrossReferencedRecord> {
  const id = String(ctx.params.fromId)
  const found = idPattern.test(id)
    ? await listReferenceableRecords(deps.db, ctx.state.caller.ability, engagementId, [id])
    : []
  const [end] = found
  if (!end || end.kind === 'evidence') throw notFound()
  return end
}
