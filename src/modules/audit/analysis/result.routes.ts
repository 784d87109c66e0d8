import {z} from 'zod'
import {type Deps, transact} from '#core'
import {conflict, notFound} from '#lib'
import {takeSheet} from '#services/exports'
import {planJob} from '#services/jobs'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  queryOf,
  type Routes,
  sendWorkbook,
  show,
  translatorFor,
} from '#web'
import {readForm, requiredText, ticked, wholeNumber} from '#web/fields'
import {findingPath} from '../finding/finding.ts'
import {changePaper, paperRoute} from '../paper/paper-route.ts'
import {paperPath} from '../paper/working-paper.ts'
import {readerOf} from '../reader.ts'
import {exportHitsJob, isSample} from './analysis.ts'
import {hitTable, numberedHits} from './hits.page.ts'
import {hitsSheet} from './hits.sheet.ts'
import {findingFromHit, putInPaper, takeFromPaper} from './in-paper.actions.ts'
import {toPaperForm} from './in-paper.page.ts'
import {maxStoredRows} from './outcome.ts'
import {ledgerRoute, readLedger, resultOf, testedLedger} from './read-ledger.ts'
import {requestedHits, resultPage} from './result.page.ts'
import {findingsFrom, paperChoices, papersWith, progressOf, resultsOf} from './result.store.ts'
import {hitsOf, isWhole} from './result.ts'

const resultPath = `${ledgerRoute}/results/:resultId`

/** A result, and the workbook, working paper and finding that are made of it. */
export function resultRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${ledgerRoute}/results/paper`,
    show: (ctx, formState) => showPaperForm(ctx, deps, formState),
    submit: (ctx) => submitPaper(ctx, deps),
  })
  router.get(resultPath, (ctx) => showResult(ctx as Ctx, deps))
  router.get(`${resultPath}/hits.xlsx`, (ctx) => sendHits(ctx as Ctx, deps))
  actionRoute(router, `${resultPath}/hits.xlsx`, (ctx) => planHits(ctx, deps))
  actionRoute(router, `${resultPath}/findings`, (ctx) => submitFinding(ctx, deps))
  actionRoute(router, `${paperRoute}/results/:resultId/removal`, (ctx) =>
    changePaper(ctx, deps, 'analysis.said.removed', (tx, id, paperId) =>
      takeFromPaper(tx, id, paperId, String(ctx.params.resultId)),
    ),
  )
}

async function showResult(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const reader = readerOf(ctx, deps)
  const read = await readLedger(ctx, deps)
  const {ledger} = read
  const result = await resultOf(ctx, deps, read)
  const all = isSample(result.kind) ? [] : await resultsOf(db, ledger.id)
  const more = {
    result,
    table: await hitTable(db, {ledger, result}, requestedHits(numberedHits(result), queryOf(ctx)), reader),
    progress: await progressOf(db, result),
    others: all.filter(({id, kind, hitCount}) => kind === result.kind && id !== result.id && hitCount !== null),
    papers: await papersWith(db, ledger.engagementId, result.id),
    findings: await findingsFrom(db, result.id),
  }
  show(ctx, deps, 'audit/analysis/result', resultPage({...read, ...more}, reader))
}

/** @throws Refusal not-found, also while its job runs */
async function endedResult(ctx: Ctx, deps: Deps) {
  const read = await readLedger(ctx, deps)
  const result = await resultOf(ctx, deps, read)
  if (result.hitCount === null) throw notFound()
  return {ledger: read.ledger, result}
}

async function sendHits(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await endedResult(ctx, deps)
  if (!isWhole(read.result, hitsOf(read.result))) throw conflict('analysis.problem.tooLong')
  const sheet = hitsSheet(deps.db, read, readerOf(ctx, deps))
  const taken = await takeSheet(deps, ctx.state.caller, sheet, {form: 'xlsx'})
  if (taken) sendWorkbook(ctx, sheet.name, taken.bytes)
}

async function planHits(ctx: Ctx, deps: Deps): Promise<Done> {
  const {result} = await endedResult(ctx, deps)
  const payload = {query: {resultId: result.id}, form: 'xlsx', lang: ctx.state.lang}
  const location = await transact(deps, callerOf(ctx), async ({db, actor}) => {
    return `/jobs/${await planJob(db, {kind: exportHitsJob, payload, accountId: actor.accountId})}`
  })
  return {location, flash: {key: 'export.planned'}, created: true}
}

async function showPaperForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const read = await testedLedger(ctx, deps, formState)
  const choices = {
    results: await resultsOf(deps.db, read.ledger.id),
    papers: await paperChoices(deps.db, read.engagement.id),
    one: String((formState.values ?? queryOf(ctx)).result),
  }
  show(ctx, deps, 'form', toPaperForm(read, choices, formState, translatorFor(ctx)), formState.status)
}

const toPaper = z.object({paperId: requiredText(26), results: ticked()})

async function submitPaper(ctx: Ctx, deps: Deps): Promise<Done> {
  const {ledger} = await testedLedger(ctx, deps)
  const {paperId, results} = readForm(toPaper, ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const id = await putInPaper(tx, ledger, results, paperId === 'new' ? null : paperId)
    return paperPath({engagementId: ledger.engagementId, id})
  })
  return {location, flash: {key: 'analysis.said.inPaper'}}
}

const ofHit = z.object({hit: wholeNumber(1, maxStoredRows)})

async function submitFinding(ctx: Ctx, deps: Deps): Promise<Done> {
  const read = await endedResult(ctx, deps)
  const hit = ctx.state.body.hit === 'all' ? null : readForm(ofHit, ctx.state.body).hit
  const location = await transact(deps, callerOf(ctx), async (tx) => findingPath(await findingFromHit(tx, read, hit)))
  return {location, flash: {key: 'analysis.said.finding'}, created: true}
}
