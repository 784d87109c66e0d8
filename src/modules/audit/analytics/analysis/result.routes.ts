import type {Deps} from '#core'
import {conflict, idsOf, notFound} from '#lib'
import {planJob} from '#services/jobs'
import {listRoutes, sendSheet} from '#services/lists'
import {type Ctx, field, formGroup, queryOf, type Routes, readerOf} from '#web'
import {ticked} from '#web/fields'
import {paperRoute} from '../../fieldwork/paper/paper-route.ts'
import {paperFileOf, paperOf} from '../../fieldwork/paper/read-paper.ts'
import {paperPath} from '../../fieldwork/paper/working-paper.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {exportHitsJob, isSample, resultPath, testsPath} from './analysis.ts'
import {explainedBeyond} from './explanation.page.ts'
import {allReviewed} from './explanation.ts'
import {hitTable, numberedHits} from './hits.page.ts'
import {hitsSheet} from './hits.sheet.ts'
import {findingFromHit, putInPaper, takeFromPaper} from './in-paper.actions.ts'
import {isWhole, maxStoredRows} from './outcome.ts'
import {
  crumbsToLedger,
  ledgerForms,
  ledgerRoute,
  loadForTester,
  readLedger,
  requireTestable,
  resultOf,
} from './read-ledger.ts'
import {requestedHits, resultPage} from './result.page.ts'
import {findingsOfLedger, paperChoices, papersWith, progressOf, resultsOf} from './result.store.ts'
import {hitsOf, latestTests, nameOf, outcomeText} from './result.ts'

const resultRoute = `${ledgerRoute}/results/:resultId`

/** A result, and the workbook, working paper and finding that are made of it. */
export function resultRoutes(router: Routes, deps: Deps): void {
  ledgerForms(router, deps)('toPaper', {
    path: `${ledgerRoute}/results/paper`,
    load: (ctx: Ctx) => loadOffered(ctx, deps),
    requireOpen: requireTestable,
    fields: {
      paperId: field.reference({label: 'paper.one', help: 'analysis.paper.signedHelp', blank: null}),
      results: field.custom({kind: 'checkboxes', label: 'analysis.paper.results'}, ticked()),
    },
    async widgets({ledger, offered}, t) {
      const papers = (await paperChoices(deps.db, ledger.engagementId)).map(({id, reference, title, state}) => ({
        value: id,
        label: `${reference} ${title} (${t(`paper.state.${state}`)})`,
      }))
      const options = offered.map((row) => ({
        value: row.id,
        label: nameOf(row.kind, t),
        help: outcomeText(ledger, row, t),
      }))
      return {paperId: {options: [{value: 'new', label: t('analysis.paper.new')}, ...papers]}, results: {options}}
    },
    values: ({offered}) => ({paperId: 'new', results: idsOf(offered)}),
    page({named, ...data}, t) {
      const back = named ? resultPath(data.ledger, named.id) : testsPath(data.ledger)
      const label = named ? nameOf(named.kind, t) : t('analysis.tests.title')
      return {
        title: t('analysis.paper.put'),
        lead: t('analysis.paper.lead'),
        verb: t('analysis.paper.put'),
        above: [...crumbsToLedger(data, t), {label, href: back}],
        back,
        hidden: named ? [{name: 'result', value: named.id}] : [],
      }
    },
    run: (tx, {ledger}, {paperId, results}) => putInPaper(tx, ledger, results, paperId === 'new' ? null : paperId),
    redirect: (id, {ledger}) => paperPath({engagementId: ledger.engagementId, id}),
    flash: 'analysis.said.inPaper',
  })
  listRoutes(router, deps, {path: resultRoute, view: 'audit/analysis/result', page: (ctx) => loadResult(ctx, deps)})
  router.get(`${resultRoute}/hits.xlsx`, (ctx) => sendHits(ctx, deps))
  const button = formGroup(router, deps, {messages: 'analysis'})
  button('export', {
    postTo: `${resultRoute}/hits.xlsx`,
    load: (ctx: Ctx) => endedResult(ctx, deps),
    run({db, actor}, {result}, _, {ctx}) {
      const payload = {query: {resultId: result.id}, form: 'xlsx', lang: ctx.state.lang}
      return planJob(db, {kind: exportHitsJob, payload, accountId: actor.accountId})
    },
    redirect: (id) => `/jobs/${id}`,
    flash: 'export.planned',
    created: true,
  })
  button('finding', {
    postTo: `${resultRoute}/findings`,
    load: (ctx: Ctx) => endedResult(ctx, deps),
    fields: {hit: field.omissible(field.integer(1, maxStoredRows))},
    adapt: (_, {state}) => (state.body.hit === 'all' ? {hit: null} : {}),
    run: (tx, data, {hit}) => findingFromHit(tx, data, hit),
    redirect: findingPath,
    flash: 'analysis.said.finding',
    created: true,
  })
  button('removal', {
    postTo: `${paperRoute}/results/:resultId/removal`,
    load: async (ctx: Ctx) => paperOf(ctx, deps, (await paperFileOf(ctx, deps)).engagement.id),
    run: (tx, {engagementId, id}, _, {param}) => takeFromPaper(tx, engagementId, id, param('resultId')),
    redirect: (_, paper) => paperPath(paper),
    flash: 'analysis.said.removed',
  })
}

/** Offers the result that the request names, or else the latest of each test. */
async function loadOffered(ctx: Ctx, deps: Deps) {
  const data = await loadForTester(ctx, deps)
  const ended = (await resultsOf(deps.db, data.ledger.id)).filter(({hitCount}) => hitCount !== null)
  const {result} = ctx.method === 'POST' ? ctx.state.body : queryOf(ctx)
  const named = ended.find(({id}) => id === result)
  return {...data, named, offered: await allReviewed(deps.db, data.ledger, named ? [named] : latestTests(ended))}
}

async function loadResult(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const reader = readerOf(ctx, deps)
  const data = await readLedger(ctx, deps)
  const {ledger} = data
  const result = await resultOf(ctx, deps, data)
  const all = isSample(result.kind) ? [] : await resultsOf(db, ledger.id)
  const more = {
    result,
    table: await hitTable(db, {ledger, result}, requestedHits(numberedHits(result), queryOf(ctx)), reader),
    beyond: await explainedBeyond(db, {ledger, result}, reader),
    progress: await progressOf(db, result),
    others: await allReviewed(
      db,
      ledger,
      all.filter(({id, kind, hitCount}) => kind === result.kind && id !== result.id && hitCount !== null),
    ),
    papers: await papersWith(db, ledger.engagementId, result.id),
    findings: await findingsOfLedger(db, ledger.id),
  }
  return resultPage({...data, ...more}, reader)
}

/** @throws Refusal not-found, also while its job runs */
async function endedResult(ctx: Ctx, deps: Deps) {
  const data = await readLedger(ctx, deps)
  const result = await resultOf(ctx, deps, data)
  if (result.hitCount === null) throw notFound()
  return {ledger: data.ledger, result}
}

async function sendHits(ctx: Ctx, deps: Deps): Promise<void> {
  const data = await endedResult(ctx, deps)
  if (!isWhole(data.result, hitsOf(data.result))) throw conflict('analysis.problem.tooLong')
  const sheet = hitsSheet(deps.db, data, readerOf(ctx, deps))
  await sendSheet(ctx, deps, sheet)
}
