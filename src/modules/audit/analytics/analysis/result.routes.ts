import type {Deps, Translate} from '#core'
import {conflict, idPattern, idsOf, notFound, orNotFound} from '#lib'
import {planJob} from '#services/jobs'
import {listRoutes, sendSheet} from '#services/lists'
import {type Ctx, field, formGroup, queryOf, type Routes, readerOf} from '#web'
import {ticked} from '#web/fields'
import {paperRoute} from '../../fieldwork/paper/paper-route.ts'
import {paperFileOf, paperOf} from '../../fieldwork/paper/read-paper.ts'
import {paperPath} from '../../fieldwork/paper/working-paper.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {exportHitsJob, isSample, rankingPath, resultPath, testsPath} from './analysis.ts'
import {explainHits, revokeExplanation} from './explanation.actions.ts'
import {describedExplanations, describedHits, explainedBeyond, hitId} from './explanation.page.ts'
import {recordedWith} from './explanation.store.ts'
import {allReviewed, openHits, reviewed} from './explanation.ts'
import {explanationText, hitTable, numberedHits} from './hits.page.ts'
import {hitsSheet} from './hits.sheet.ts'
import {findingFromHit, putInPaper, takeFromPaper} from './in-paper.actions.ts'
import {isWhole, maxStoredRows} from './outcome.ts'
import {rankedResults} from './ranking.ts'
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
import {findingsOfLedger, paperChoices, papersWith, progressOf, resultsById, resultsOf} from './result.store.ts'
import {hitsOf, latestTests, nameOf, outcomeText} from './result.ts'

const resultRoute = `${ledgerRoute}/results/:resultId`

/**
 * Registers the routes that show a ledger result, export it, attach it to a working paper and draft a finding from it.
 */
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

/**
 * Loads the results that can be attached to a working paper: the result named in the request, or else the latest result
 * of each test.
 */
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

/**
 * Loads the completed result named in the URL.
 * @throws Refusal not-found, including while the result's job is still running
 */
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

const maxAtOnce = 500

type Origin = Awaited<ReturnType<typeof loadOrigin>>

const backOf = ({ledger, result}: Origin) => (result ? resultPath(ledger, result.id) : rankingPath(ledger))

/**
 * Keeps the query string in the form's action, because it selects the hits and is needed to redisplay a rejected form.
 */
const page = (_: Origin, __: Translate, ctx: Ctx) => ({action: `${ctx.path}${ctx.search}`})

export function explanationRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<Origin>(router, deps, {
    messages: 'hit',
    above: (data, t) => [
      ...crumbsToLedger(data, t),
      {label: data.result ? nameOf(data.result.kind, t) : t('analysis.ranking.title'), href: backOf(data)},
    ],
  })
  form('explain', {
    path: `${ledgerRoute}/explanations/new`,
    load: (ctx: Ctx) => loadTicked(ctx, deps),
    elsewhere: (data) => (data.hits.length > 0 ? null : {location: backOf(data), flash: {key: 'hit.problem.tickSome'}}),
    requireOpen: requireTestable,
    fields: {
      reason: field.textarea(1000, {help: true, rows: 3}),
      hits: field.custom({kind: 'checkboxes'}, ticked()),
    },
    async widgets({ledger, hits, isCut}, _, ctx) {
      const described = await describedHits(deps.db, ledger, hits, readerOf(ctx, deps))
      const options = hits.map(({id}, at) => ({value: id, ...described[at]!}))
      return {hits: {options, help: isCut ? 'hit.help.firstHits' : 'hit.help.hits', values: {most: maxAtOnce}}}
    },
    values: ({hits}) => ({hits: idsOf(hits)}),
    page,
    run: (tx, {ledger}, {hits, reason}) => explainHits(tx, ledger, hits, reason),
    created: true,
  })
  form('revoke', {
    path: `${ledgerRoute}/explanations/:explanationId/revocation`,
    load: (ctx: Ctx) => loadExplanation(ctx, deps),
    requireOpen(data) {
      requireTestable(data)
      if (data.explanation.revokedIn !== null) throw conflict('hit.problem.revoked')
    },
    fields: {reason: field.textarea(1000, {label: 'hit.field.revocation', rows: 2}), together: field.checkbox()},
    widgets: ({others}) => ({together: others > 0 ? {values: {others}} : null}),
    async lead({ledger, explanation}, t, ctx) {
      const [described] = await describedExplanations(deps.db, ledger, [explanation], readerOf(ctx, deps))
      return {hit: described?.label ?? '', explanation: explanationText('explained', explanation, t)}
    },
    page,
    run: (tx, {ledger, explanation}, input) => revokeExplanation(tx, ledger, explanation.id, input),
  })
}

/**
 * Loads the ledger and the result whose page the user came from. `result` is null if the user came from the ranking.
 */
async function loadOrigin(ctx: Ctx, deps: Deps) {
  const data = await loadForTester(ctx, deps)
  const id = queryOf(ctx).result ?? ''
  const [result] = await resultsById(deps.db, idPattern.test(id) ? [id] : [])
  return {...data, result: result?.ledgerId === data.ledger.id && !isSample(result.kind) ? result : null}
}

/**
 * Loads the unexplained hits that the user selected on a result's page, or the hits of the rows selected in the
 * ranking.
 */
async function loadTicked(ctx: Ctx, deps: Deps) {
  const data = await loadOrigin(ctx, deps)
  const {ledger, result} = data
  const query = new URLSearchParams(ctx.querystring)
  const ticks = new Set(query.getAll('tick').map(Number))
  const hits = result
    ? numberedHits(await reviewed(deps.db, ledger, result))
        .filter(({number, explanation}) => !explanation && (query.has('all') || ticks.has(number)))
        .map((hit) => ({...hit, kind: result.kind, id: hitId(result, hit)}))
    : (await rankedResults(deps.db, ledger)).flatMap((each) =>
        openHits(each)
          .filter((lines) => lines.some((line) => ticks.has(line)))
          .map((lines) => ({lines, kind: each.kind, id: hitId(each, {lines})}))
          .toArray(),
      )
  return {...data, hits: hits.slice(0, maxAtOnce), isCut: hits.length > maxAtOnce}
}

/**
 * Loads the explanation named in the URL. `others` counts the unrevoked explanations recorded in the same action.
 * @throws Refusal not-found
 */
async function loadExplanation(ctx: Ctx, deps: Deps) {
  const data = await loadOrigin(ctx, deps)
  const id = String(ctx.params.explanationId)
  const rows = idPattern.test(id) ? await recordedWith(deps.db, data.ledger.id, id) : []
  const explanation = orNotFound(rows.find((row) => row.id === id))
  return {...data, explanation, others: rows.filter((row) => row.id !== id && row.revokedIn === null).length}
}
