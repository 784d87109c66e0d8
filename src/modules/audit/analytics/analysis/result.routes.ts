import type {Deps, Translate} from '#core'
import {conflict, idPattern, notFound, orNotFound, pluckIds} from '#lib'
import {scheduleJob} from '#services/jobs'
import {sendSpreadsheetExport} from '#services/lists'
import {type Ctx, field, formGroup, getPageViewerContext, parseQueryParams, type Routes, show} from '#web'
import {requiredCheckboxIdsSchema} from '#web/fields'
import {workingPaperRoute} from '../../fieldwork/paper/paper-route.ts'
import {loadEngagementForWorkingPapers, loadWorkingPaper} from '../../fieldwork/paper/read-paper.ts'
import {workingPaperPath} from '../../fieldwork/paper/working-paper.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {exportHitsJob, isSampleKind, ledgerRowRankingPath, ledgerTestsPath, resultPath} from './analysis.ts'
import {
  attachResultsToWorkingPaper,
  detachResultFromWorkingPaper,
  draftFindingFromHit,
} from './attached-results.actions.ts'
import {recordLedgerHitExplanation, revokeExplanation} from './explanation.actions.ts'
import {
  buildLedgerHitId,
  describeExplainedHits,
  describeLedgerHits,
  listExplanationsOfUnlistedHits,
} from './explanation.page.ts'
import {listExplanationBatch} from './explanation.store.ts'
import {applyAuditorExplanations, applyExplanationsToResults, iterateUnexplainedRowGroups} from './explanation.ts'
import {formatHitExplanation, listNumberedHitsWithExplanations, loadLedgerHitTable} from './hits.page.ts'
import {hitsSheet} from './hits.sheet.ts'
import {areAllHitsStored, maxStoredAnalysisRows} from './outcome.ts'
import {loadResultsForRowRanking} from './ranking.ts'
import {
  assertLedgerTestable,
  createLedgerAnalysisFormGroup,
  ledgerCrumbs,
  ledgerRoute,
  loadLedgerContext,
  loadLedgerForTeamAuditor,
  loadRequestedResult,
} from './read-ledger.ts'
import {resultPage, selectHitsToDisplay} from './result.page.ts'
import {
  ledgerResultsByIds,
  listFindingsDraftedFromLedger,
  listLedgerResults,
  listWorkingPaperOptions,
  listWorkingPapersCitingResult,
  loadResultProgress,
} from './result.store.ts'
import {describeAnalysisOutcome, formatAnalysisName, latestTestResults, parseStoredHits} from './result.ts'

const resultRoute = `${ledgerRoute}/results/:resultId`

/**
 * Registers the routes that show a ledger result, export it, attach it to a working paper and draft a finding from it.
 */
export function resultRoutes(router: Routes, deps: Deps): void {
  createLedgerAnalysisFormGroup(router, deps)('toPaper', {
    path: `${ledgerRoute}/results/paper`,
    load: (ctx: Ctx) => loadAttachableResults(ctx, deps),
    requireOpen: assertLedgerTestable,
    fields: {
      paperId: field.reference({label: 'paper.one', help: 'analysis.paper.signedHelp', blank: null}),
      results: field.custom({kind: 'checkboxes', label: 'analysis.paper.results'}, requiredCheckboxIdsSchema()),
    },
    async widgets({ledger, offered}, t) {
      const papers = (await listWorkingPaperOptions(deps.db, ledger.engagementId)).map(
        ({id, reference, title, state}) => ({
          value: id,
          label: `${reference} ${title} (${t(`paper.state.${state}`)})`,
        }),
      )
      const options = offered.map((row) => ({
        value: row.id,
        label: formatAnalysisName(row.kind, t),
        help: describeAnalysisOutcome(ledger, row, t),
      }))
      return {paperId: {options: [{value: 'new', label: t('analysis.paper.new')}, ...papers]}, results: {options}}
    },
    values: ({offered}) => ({paperId: 'new', results: pluckIds(offered)}),
    page({named, ...data}, t) {
      const back = named ? resultPath(data.ledger, named.id) : ledgerTestsPath(data.ledger)
      const label = named ? formatAnalysisName(named.kind, t) : t('analysis.tests.title')
      return {
        title: t('analysis.paper.put'),
        lead: t('analysis.paper.lead'),
        verb: t('analysis.paper.put'),
        above: [...ledgerCrumbs(data, t), {label, href: back}],
        back,
        hidden: named ? [{name: 'result', value: named.id}] : [],
      }
    },
    run: (tx, {ledger}, {paperId, results}) =>
      attachResultsToWorkingPaper(tx, ledger, results, paperId === 'new' ? null : paperId),
    redirect: (id, {ledger}) => workingPaperPath({engagementId: ledger.engagementId, id}),
    flash: 'analysis.said.inPaper',
  })
  router.get(resultRoute, async (ctx) => show(ctx, deps, 'audit/analysis/result', await loadResult(ctx, deps)))
  router.get(`${resultRoute}/hits.xlsx`, (ctx) => sendHits(ctx, deps))
  const button = formGroup(router, deps, {messages: 'analysis'})
  button('export', {
    postTo: `${resultRoute}/hits.xlsx`,
    load: (ctx: Ctx) => loadCompletedResult(ctx, deps),
    run({db, actor}, {result}, _, {ctx}) {
      const payload = {query: {resultId: result.id}, form: 'xlsx', lang: ctx.state.lang}
      return scheduleJob(db, {kind: exportHitsJob, payload, accountId: actor.accountId})
    },
    redirect: (id) => `/jobs/${id}`,
    flash: 'export.planned',
    created: true,
  })
  button('finding', {
    postTo: `${resultRoute}/findings`,
    load: (ctx: Ctx) => loadCompletedResult(ctx, deps),
    fields: {hit: field.asRemovableField(field.integer(1, maxStoredAnalysisRows))},
    adapt: (_, {state}) => (state.body.hit === 'all' ? {hit: null} : {}),
    run: (tx, data, {hit}) => draftFindingFromHit(tx, deps, data, hit),
    redirect: findingPath,
    flash: 'analysis.said.finding',
    created: true,
  })
  button('removal', {
    postTo: `${workingPaperRoute}/results/:resultId/removal`,
    load: async (ctx: Ctx) =>
      loadWorkingPaper(ctx, deps, (await loadEngagementForWorkingPapers(ctx, deps)).engagement.id),
    run: (tx, {engagementId, id}, _, {param}) => detachResultFromWorkingPaper(tx, engagementId, id, param('resultId')),
    redirect: (_, paper) => workingPaperPath(paper),
    flash: 'analysis.said.removed',
  })
}

/**
 * Loads the results that can be attached to a working paper: the result named in the request, or else the latest result
 * of each test.
 */
async function loadAttachableResults(ctx: Ctx, deps: Deps) {
  const data = await loadLedgerForTeamAuditor(ctx, deps)
  const ended = (await listLedgerResults(deps.db, data.ledger.id)).filter(({hitCount}) => hitCount !== null)
  const {result} = ctx.method === 'POST' ? ctx.state.body : parseQueryParams(ctx)
  const named = ended.find(({id}) => id === result)
  return {
    ...data,
    named,
    offered: await applyExplanationsToResults(deps.db, data.ledger, named ? [named] : latestTestResults(ended)),
  }
}

async function loadResult(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const reader = getPageViewerContext(ctx, deps)
  const data = await loadLedgerContext(ctx, deps)
  const {ledger} = data
  const result = await loadRequestedResult(ctx, deps, data)
  const all = isSampleKind(result.kind) ? [] : await listLedgerResults(db, ledger.id)
  const more = {
    result,
    table: await loadLedgerHitTable(
      db,
      {ledger, result},
      selectHitsToDisplay(listNumberedHitsWithExplanations(result), parseQueryParams(ctx)),
      reader,
    ),
    beyond: await listExplanationsOfUnlistedHits(db, {ledger, result}, reader),
    progress: await loadResultProgress(db, result),
    others: await applyExplanationsToResults(
      db,
      ledger,
      all.filter(({id, kind, hitCount}) => kind === result.kind && id !== result.id && hitCount !== null),
    ),
    papers: await listWorkingPapersCitingResult(db, ledger.engagementId, result.id),
    findings: await listFindingsDraftedFromLedger(db, ledger.id),
  }
  return resultPage({...data, ...more}, reader)
}

/**
 * Loads the completed result named in the URL.
 * @throws Refusal not-found, including while the result's job is still running
 */
async function loadCompletedResult(ctx: Ctx, deps: Deps) {
  const data = await loadLedgerContext(ctx, deps)
  const result = await loadRequestedResult(ctx, deps, data)
  if (result.hitCount === null) throw notFound()
  return {ledger: data.ledger, result}
}

async function sendHits(ctx: Ctx, deps: Deps): Promise<void> {
  const data = await loadCompletedResult(ctx, deps)
  if (!areAllHitsStored(data.result, parseStoredHits(data.result))) throw conflict('analysis.problem.tooLong')
  const sheet = hitsSheet(deps.db, data, getPageViewerContext(ctx, deps))
  await sendSpreadsheetExport(ctx, deps, sheet)
}

const maxHitsPerExplanation = 500

type Origin = Awaited<ReturnType<typeof loadOrigin>>

const originPath = ({ledger, result}: Origin) => (result ? resultPath(ledger, result.id) : ledgerRowRankingPath(ledger))

/**
 * Makes the form post to the current URL, including its query string. The query identifies the selected flagged ledger
 * items, which are needed to show the form again after an error.
 */
const page = (_: Origin, __: Translate, ctx: Ctx) => ({action: `${ctx.path}${ctx.search}`})

export function explanationRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<Origin>(router, deps, {
    messages: 'hit',
    above: (data, t) => [
      ...ledgerCrumbs(data, t),
      {
        label: data.result ? formatAnalysisName(data.result.kind, t) : t('analysis.ranking.title'),
        href: originPath(data),
      },
    ],
  })
  form('explain', {
    path: `${ledgerRoute}/explanations/new`,
    load: (ctx: Ctx) => loadSelectedHits(ctx, deps),
    elsewhere: (data) =>
      data.hits.length > 0 ? null : {location: originPath(data), flash: {key: 'hit.problem.tickSome'}},
    requireOpen: assertLedgerTestable,
    fields: {
      reason: field.textarea(1000, {help: true, rows: 3}),
      hits: field.custom({kind: 'checkboxes'}, requiredCheckboxIdsSchema()),
    },
    async widgets({ledger, hits, isCut}, _, ctx) {
      const described = await describeLedgerHits(deps.db, ledger, hits, getPageViewerContext(ctx, deps))
      const options = hits.map(({id}, at) => ({value: id, ...described[at]!}))
      return {
        hits: {options, help: isCut ? 'hit.help.firstHits' : 'hit.help.hits', values: {most: maxHitsPerExplanation}},
      }
    },
    values: ({hits}) => ({hits: pluckIds(hits)}),
    page,
    run: (tx, {ledger}, {hits, reason}) => recordLedgerHitExplanation(tx, ledger, hits, reason),
    created: true,
  })
  form('revoke', {
    path: `${ledgerRoute}/explanations/:explanationId/revocation`,
    load: (ctx: Ctx) => loadExplanation(ctx, deps),
    requireOpen(data) {
      assertLedgerTestable(data)
      if (data.explanation.revokedIn !== null) throw conflict('hit.problem.revoked')
    },
    fields: {reason: field.textarea(1000, {label: 'hit.field.revocation', rows: 2}), together: field.checkbox()},
    widgets: ({others}) => ({together: others > 0 ? {values: {others}} : null}),
    async lead({ledger, explanation}, t, ctx) {
      const [described] = await describeExplainedHits(deps.db, ledger, [explanation], getPageViewerContext(ctx, deps))
      return {hit: described?.label ?? '', explanation: formatHitExplanation('explained', explanation, t)}
    },
    page,
    run: (tx, {ledger, explanation}, input) => revokeExplanation(tx, ledger, explanation.id, input),
  })
}

/**
 * Loads the ledger, and the ledger test result from whose page the user opened this form. `result` is null if the user
 * came from the page that ranks the ledger's rows.
 */
async function loadOrigin(ctx: Ctx, deps: Deps) {
  const data = await loadLedgerForTeamAuditor(ctx, deps)
  const id = parseQueryParams(ctx).result ?? ''
  const [result] = await ledgerResultsByIds(deps.db, idPattern.test(id) ? [id] : [])
  return {...data, result: result?.ledgerId === data.ledger.id && !isSampleKind(result.kind) ? result : null}
}

/**
 * Loads the flagged items that the user ticked in order to explain them. On a test result's page the user ticks the
 * items themselves; on the ranking page the user ticks ledger rows, whose flagged items are then looked up.
 */
async function loadSelectedHits(ctx: Ctx, deps: Deps) {
  const data = await loadOrigin(ctx, deps)
  const {ledger, result} = data
  const query = new URLSearchParams(ctx.querystring)
  const ticks = new Set(query.getAll('tick').map(Number))
  const hits = result
    ? listNumberedHitsWithExplanations(await applyAuditorExplanations(deps.db, ledger, result))
        .filter(({number, explanation}) => !explanation && (query.has('all') || ticks.has(number)))
        .map((hit) => ({...hit, kind: result.kind, id: buildLedgerHitId(result, hit)}))
    : (await loadResultsForRowRanking(deps.db, ledger)).flatMap((each) =>
        iterateUnexplainedRowGroups(each)
          .filter((lines) => lines.some((line) => ticks.has(line)))
          .map((lines) => ({lines, kind: each.kind, id: buildLedgerHitId(each, {lines})}))
          .toArray(),
      )
  return {...data, hits: hits.slice(0, maxHitsPerExplanation), isCut: hits.length > maxHitsPerExplanation}
}

/**
 * Loads the explanation named in the URL. `others` counts the unrevoked explanations recorded in the same action.
 * @throws Refusal not-found
 */
async function loadExplanation(ctx: Ctx, deps: Deps) {
  const data = await loadOrigin(ctx, deps)
  const id = String(ctx.params.explanationId)
  const rows = idPattern.test(id) ? await listExplanationBatch(deps.db, data.ledger.id, id) : []
  const explanation = orNotFound(rows.find((row) => row.id === id))
  return {...data, explanation, others: rows.filter((row) => row.id !== id && row.revokedIn === null).length}
}
