import type {Deps} from '#core'
import {conflict, notFound} from '#lib'
import {scheduleJob} from '#services/jobs'
import {sendSpreadsheetExport} from '#services/lists'
import {formatBaht} from '#thai'
import {
  type Ctx,
  field,
  getCallerWithSubmissionId,
  getPageViewerContext,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {maxLedgerRows} from '../ledger/ledger.ts'
import {defaultSamplingPlan} from '../sampling/plan.fields.ts'
import {drawAndSaveLedgerSample, queueAllLedgerTests, queueLedgerTests} from './analysis.actions.ts'
import {sampleFields, testParameterFields, validateLedgerSample, validateTestParameters} from './analysis.fields.ts'
import {exportRankingJob, isSampleKind, ledgerTestsPath, resultPath, samplesPath} from './analysis.ts'
import {getLedgerKindAndFields} from './book.store.ts'
import {applyExplanationsToResults} from './explanation.ts'
import {ledgerTests, listAvailableLedgerTests} from './ledger-tests.ts'
import {maxStoredAnalysisRows} from './outcome.ts'
import {draftFindingFromRow} from './ranking.actions.ts'
import {rankingPage} from './ranking.page.ts'
import {rankingSheet} from './ranking.sheet.ts'
import {
  assertLedgerTestable,
  createLedgerAnalysisFormGroup,
  type LedgerContext,
  ledgerCrumbs,
  ledgerRoute,
  loadLedgerContext,
  loadLedgerForTeamAuditor,
} from './read-ledger.ts'
import {explanationRoutes, resultRoutes} from './result.routes.ts'
import {listLedgerResults, loadLedgerTestDefaults, loadResultProgress} from './result.store.ts'
import {describeAnalysis, formatAnalysisName, latestTestResults, parseAnalysisQuery} from './result.ts'
import {buildSampleQuery} from './samples.store.ts'
import {samplesPage, testsPage} from './tests.page.ts'

const termNames = Object.keys(testParameterFields)
const defaultBounds = [10_000_00, 100_000_00, 500_000_00]

/** The tests and samples of a ledger. */
export function analysisRoutes(router: Routes, deps: Deps): void {
  const form = createLedgerAnalysisFormGroup(router, deps)
  router.get(`${ledgerRoute}/tests`, (ctx) => showTests(ctx, deps))
  form('allTests', {
    postTo: `${ledgerRoute}/tests`,
    run: (tx, {ledger}) => queueAllLedgerTests(tx, ledger),
    redirect: (_, {ledger}) => ledgerTestsPath(ledger),
    flash: null,
    created: true,
  })
  form('test', {
    path: `${ledgerRoute}/tests/:kind`,
    load: (ctx: Ctx) => loadTest(ctx, deps),
    requireOpen: assertLedgerTestable,
    fields: testParameterFields,
    adapt: ({defaults}) =>
      Object.fromEntries(termNames.filter((name) => !(name in defaults)).map((name) => [name, null])),
    widgets: ({kind, usual: {limit}}) => ({
      ...Object.fromEntries(termNames.map((name) => [name, {label: `analysis.kind.${kind}.term.${name}`}])),
      limit: {label: `analysis.kind.${kind}.term.limit`, help: 'analysis.tests.limitHelp', values: {limit}},
    }),
    values: ({first}) => first.parameters,
    page: ({kind, first, ...data}, t) => ({
      title: formatAnalysisName(kind, t),
      lead: `${describeAnalysis(data.ledger, first, t)} ${t(`analysis.kind.${kind}.means`)}`,
      verb: t('analysis.tests.run'),
      above: [...ledgerCrumbs(data, t), {label: t('analysis.tests.title'), href: ledgerTestsPath(data.ledger)}],
      back: ledgerTestsPath(data.ledger),
    }),
    check: validateTestParameters,
    run(tx, {ledger, kind, defaults}, input) {
      const typed = Object.fromEntries(Object.entries(input).filter(([, value]) => value !== null))
      return queueLedgerTests(tx, ledger, [{kind, parameters: {...defaults, ...typed}}])
    },
    redirect: ([id = ''], {ledger}) => resultPath(ledger, id),
    flash: null,
    created: true,
  })
  router.get(`${ledgerRoute}/samples`, async (ctx) =>
    show(ctx, deps, 'audit/analysis/samples', await loadSamples(ctx, deps)),
  )
  form('sample', {
    path: `${ledgerRoute}/samples/new`,
    postTo: `${ledgerRoute}/samples`,
    requireOpen: assertLedgerTestable,
    fields: sampleFields,
    async widgets(data, t, ctx, {values}) {
      // Earlier releases sampled positive and negative amounts together (`side: 'all'`). Offer that option only when
      // the user repeats a sample that was drawn that way.
      const like = await findPrefillQuery(ctx, deps, data)
      if (values ? values.side === 'all' : like && isSampleKind(like.kind) && !like.parameters.side) return {}
      return {side: {options: ['positive', 'negative'].map((value) => ({value, label: t(`sampling.side.${value}`)}))}}
    },
    async values(data, ctx) {
      const like = await findPrefillQuery(ctx, deps, data)
      const sample = like && isSampleKind(like.kind) ? like : null
      const {bounds = defaultBounds, side = sample && 'all', ...terms} = sample?.parameters ?? {}
      return {
        kind: sample?.kind ?? 'random',
        ...defaultSamplingPlan,
        ...terms,
        side,
        bounds: bounds.map(formatBaht).join('\n'),
      }
    },
    page: (data, t) => ({
      title: t('paper.sample.draw'),
      lead: t('analysis.samples.lead', {title: data.ledger.title, rows: data.ledger.rowCount ?? 0}),
      verb: t('paper.sample.draw'),
      above: [...ledgerCrumbs(data, t), {label: t('analysis.samples.title'), href: samplesPath(data.ledger)}],
      back: samplesPath(data.ledger),
    }),
    check: (input, {ledger}) => validateLedgerSample(input, ledger.rowCount ?? 0),
    async handle(data, input, {ctx}) {
      assertLedgerTestable(data)
      const query = await buildSampleQuery(deps.db, data.ledger, input)
      return drawAndSaveLedgerSample(deps, getCallerWithSubmissionId(ctx), data.ledger, query)
    },
    redirect: (location) => location,
    flash: 'paper.said.sampled',
    created: true,
  })
  rankingRoutes(router, deps)
  explanationRoutes(router, deps)
  resultRoutes(router, deps)
}

/** Loads the ledger test named in the URL, with its defaults. `first` holds the form's initial parameters. */
async function loadTest(ctx: Ctx, deps: Deps) {
  const data = await loadLedgerForTeamAuditor(ctx, deps)
  const kind = listAvailableLedgerTests(getLedgerKindAndFields(data.ledger)).find((each) => each === ctx.params.kind)
  if (!kind) {
    // A ledger that is still being imported offers no tests yet, so report that instead of 'not found'.
    assertLedgerTestable(data)
    throw notFound()
  }
  const usual = await loadLedgerTestDefaults(deps.db, data.ledger, deps.clock.today())
  const defaults = ledgerTests[kind].defaults?.(usual) ?? {}
  const like = await findPrefillQuery(ctx, deps, data)
  return {...data, kind, usual, defaults, first: like?.kind === kind ? like : {kind, parameters: defaults}}
}

async function showTests(ctx: Ctx, deps: Deps): Promise<void> {
  const data = await loadLedgerContext(ctx, deps)
  const results = await listLedgerResults(deps.db, data.ledger.id)
  const latest = results.find(({kind}) => !isSampleKind(kind))
  const usual = await loadLedgerTestDefaults(deps.db, data.ledger, deps.clock.today())
  const progress = await loadResultProgress(deps.db, latest)
  const ended = await applyExplanationsToResults(deps.db, data.ledger, latestTestResults(results))
  show(ctx, deps, 'audit/analysis/tests', testsPage(data, {ended, usual, progress}, translatorFor(ctx)))
}

/** Returns the parameters of the earlier result named by `?like=`, to prefill a form. */
async function findPrefillQuery(ctx: Ctx, deps: Deps, {ledger}: LedgerContext) {
  const {like} = parseQueryParams(ctx)
  const found = like && (await listLedgerResults(deps.db, ledger.id)).find(({id}) => id === like)
  return found ? parseAnalysisQuery(found) : null
}

async function loadSamples(ctx: Ctx, deps: Deps) {
  const data = await loadLedgerContext(ctx, deps)
  const results = await listLedgerResults(deps.db, data.ledger.id)
  return samplesPage(data, results, translatorFor(ctx))
}

const rankingRoute = `${ledgerRoute}/ranking`

function rankingRoutes(router: Routes, deps: Deps): void {
  router.get(rankingRoute, async (ctx) =>
    show(
      ctx,
      deps,
      'audit/analysis/ranking',
      await rankingPage(
        deps.db,
        await loadLedgerContext(ctx, deps),
        parseQueryParams(ctx),
        getPageViewerContext(ctx, deps),
      ),
    ),
  )
  router.get(`${rankingRoute}/rows.xlsx`, async (ctx) => {
    const sheet = await rankingSheet(
      deps.db,
      (await loadLedgerContext(ctx, deps)).ledger,
      getPageViewerContext(ctx, deps),
    )
    if ((sheet.count ?? 0) > maxStoredAnalysisRows) throw conflict('hit.problem.tooLong')
    await sendSpreadsheetExport(ctx, deps, sheet)
  })
  const button = createLedgerAnalysisFormGroup(router, deps)
  button('exportRanking', {
    postTo: `${rankingRoute}/rows.xlsx`,
    load: (ctx: Ctx) => loadLedgerContext(ctx, deps),
    run({db, actor}, {ledger}, _, {ctx}) {
      const payload = {query: {ledgerId: ledger.id}, form: 'xlsx', lang: ctx.state.lang}
      return scheduleJob(db, {kind: exportRankingJob, payload, accountId: actor.accountId})
    },
    redirect: (id) => `/jobs/${id}`,
    flash: 'export.planned',
    created: true,
  })
  button('findingOfRow', {
    postTo: `${rankingRoute}/findings`,
    fields: {line: field.integer(1, maxLedgerRows)},
    run: (tx, {ledger}, {line}) => draftFindingFromRow(tx, deps, ledger, line),
    redirect: findingPath,
    flash: 'analysis.said.finding',
    created: true,
  })
}
