import type {Deps} from '#core'
import {conflict, notFound} from '#lib'
import {planJob} from '#services/jobs'
import {listRoutes, sendSheet} from '#services/lists'
import {formatBaht} from '#thai'
import {type Ctx, callerOf, field, queryOf, type Routes, readerOf, show, translatorFor} from '#web'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {mostLedgerRows} from '../ledger/ledger.ts'
import {usualPlan} from '../sampling/plan.fields.ts'
import {askAllTests, askTests, sampleLedger} from './analysis.actions.ts'
import {checkSample, checkTerms, sampleFields, termFields} from './analysis.fields.ts'
import {exportRankingJob, isSample, resultPath, samplesPath, testsPath} from './analysis.ts'
import {shapeOf} from './book.store.ts'
import {allReviewed} from './explanation.ts'
import {ledgerTests, offeredTests} from './ledger-tests.ts'
import {maxStoredRows} from './outcome.ts'
import {findingFromRow} from './ranking.actions.ts'
import {rankingPage} from './ranking.page.ts'
import {rankingSheet} from './ranking.sheet.ts'
import {
  crumbsToLedger,
  type LedgerRead,
  ledgerForms,
  ledgerRoute,
  loadForTester,
  readLedger,
  requireTestable,
} from './read-ledger.ts'
import {explanationRoutes, resultRoutes} from './result.routes.ts'
import {progressOf, resultsOf, usualFor} from './result.store.ts'
import {analysisQueryOf, latestTests, nameOf, sentenceOf} from './result.ts'
import {sampleQuery} from './samples.store.ts'
import {samplesPage, testsPage} from './tests.page.ts'

const termNames = Object.keys(termFields)
const usualBounds = [10_000_00, 100_000_00, 500_000_00]

/** The tests and samples of a ledger. */
export function analysisRoutes(router: Routes, deps: Deps): void {
  const form = ledgerForms(router, deps)
  router.get(`${ledgerRoute}/tests`, (ctx) => showTests(ctx, deps))
  form('allTests', {
    postTo: `${ledgerRoute}/tests`,
    run: (tx, {ledger}) => askAllTests(tx, ledger),
    redirect: (_, {ledger}) => testsPath(ledger),
    flash: null,
    created: true,
  })
  form('test', {
    path: `${ledgerRoute}/tests/:kind`,
    load: (ctx: Ctx) => loadTest(ctx, deps),
    requireOpen: requireTestable,
    fields: termFields,
    adapt: ({defaults}) =>
      Object.fromEntries(termNames.filter((name) => !(name in defaults)).map((name) => [name, null])),
    widgets: ({kind, usual: {limit}}) => ({
      ...Object.fromEntries(termNames.map((name) => [name, {label: `analysis.kind.${kind}.term.${name}`}])),
      limit: {label: `analysis.kind.${kind}.term.limit`, help: 'analysis.tests.limitHelp', values: {limit}},
    }),
    values: ({first}) => first.parameters,
    page: ({kind, first, ...data}, t) => ({
      title: nameOf(kind, t),
      lead: `${sentenceOf(data.ledger, first, t)} ${t(`analysis.kind.${kind}.means`)}`,
      verb: t('analysis.tests.run'),
      above: [...crumbsToLedger(data, t), {label: t('analysis.tests.title'), href: testsPath(data.ledger)}],
      back: testsPath(data.ledger),
    }),
    check: checkTerms,
    run(tx, {ledger, kind, defaults}, input) {
      const typed = Object.fromEntries(Object.entries(input).filter(([, value]) => value !== null))
      return askTests(tx, ledger, [{kind, parameters: {...defaults, ...typed}}])
    },
    redirect: ([id = ''], {ledger}) => resultPath(ledger, id),
    flash: null,
    created: true,
  })
  listRoutes(router, deps, {
    path: `${ledgerRoute}/samples`,
    view: 'audit/analysis/samples',
    page: (ctx) => loadSamples(ctx, deps),
  })
  form('sample', {
    path: `${ledgerRoute}/samples/new`,
    postTo: `${ledgerRoute}/samples`,
    requireOpen: requireTestable,
    fields: sampleFields,
    async widgets(data, t, ctx, {values}) {
      // The earlier method (`side: 'all'`) is offered only when redrawing a sample that used it.
      const like = await likeOf(ctx, deps, data)
      if (values ? values.side === 'all' : like && isSample(like.kind) && !like.parameters.side) return {}
      return {side: {options: ['positive', 'negative'].map((value) => ({value, label: t(`sampling.side.${value}`)}))}}
    },
    async values(data, ctx) {
      const like = await likeOf(ctx, deps, data)
      const sample = like && isSample(like.kind) ? like : null
      const {bounds = usualBounds, side = sample && 'all', ...terms} = sample?.parameters ?? {}
      return {kind: sample?.kind ?? 'random', ...usualPlan, ...terms, side, bounds: bounds.map(formatBaht).join('\n')}
    },
    page: (data, t) => ({
      title: t('paper.sample.draw'),
      lead: t('analysis.samples.lead', {title: data.ledger.title, rows: data.ledger.rowCount ?? 0}),
      verb: t('paper.sample.draw'),
      above: [...crumbsToLedger(data, t), {label: t('analysis.samples.title'), href: samplesPath(data.ledger)}],
      back: samplesPath(data.ledger),
    }),
    check: (input, {ledger}) => checkSample(input, ledger.rowCount ?? 0),
    async handle(data, input, {ctx}) {
      requireTestable(data)
      const query = await sampleQuery(deps.db, data.ledger, input, 'side' in ctx.state.body)
      return sampleLedger(deps, callerOf(ctx), data.ledger, query)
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
  const data = await loadForTester(ctx, deps)
  const kind = offeredTests(shapeOf(data.ledger)).find((each) => each === ctx.params.kind)
  if (!kind) {
    // A ledger that is still being imported offers no tests yet, so report that instead of 'not found'.
    requireTestable(data)
    throw notFound()
  }
  const usual = await usualFor(deps.db, data.ledger, deps.clock.today())
  const defaults = ledgerTests[kind].defaults?.(usual) ?? {}
  const like = await likeOf(ctx, deps, data)
  return {...data, kind, usual, defaults, first: like?.kind === kind ? like : {kind, parameters: defaults}}
}

async function showTests(ctx: Ctx, deps: Deps): Promise<void> {
  const data = await readLedger(ctx, deps)
  const results = await resultsOf(deps.db, data.ledger.id)
  const latest = results.find(({kind}) => !isSample(kind))
  const usual = await usualFor(deps.db, data.ledger, deps.clock.today())
  const progress = await progressOf(deps.db, latest)
  const ended = await allReviewed(deps.db, data.ledger, latestTests(results))
  show(ctx, deps, 'audit/analysis/tests', testsPage(data, {ended, usual, progress}, translatorFor(ctx)))
}

/** Returns the parameters of the earlier result named by `?like=`, to prefill a form. */
async function likeOf(ctx: Ctx, deps: Deps, {ledger}: LedgerRead) {
  const {like} = queryOf(ctx)
  const found = like && (await resultsOf(deps.db, ledger.id)).find(({id}) => id === like)
  return found ? analysisQueryOf(found) : null
}

async function loadSamples(ctx: Ctx, deps: Deps) {
  const data = await readLedger(ctx, deps)
  const results = await resultsOf(deps.db, data.ledger.id)
  return samplesPage(data, results, translatorFor(ctx))
}

const rankingRoute = `${ledgerRoute}/ranking`

function rankingRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: rankingRoute,
    view: 'audit/analysis/ranking',
    page: async (ctx) => rankingPage(deps.db, await readLedger(ctx, deps), queryOf(ctx), readerOf(ctx, deps)),
  })
  router.get(`${rankingRoute}/rows.xlsx`, async (ctx) => {
    const sheet = await rankingSheet(deps.db, (await readLedger(ctx, deps)).ledger, readerOf(ctx, deps))
    if ((sheet.count ?? 0) > maxStoredRows) throw conflict('hit.problem.tooLong')
    await sendSheet(ctx, deps, sheet)
  })
  const button = ledgerForms(router, deps)
  button('exportRanking', {
    postTo: `${rankingRoute}/rows.xlsx`,
    load: (ctx: Ctx) => readLedger(ctx, deps),
    run({db, actor}, {ledger}, _, {ctx}) {
      const payload = {query: {ledgerId: ledger.id}, form: 'xlsx', lang: ctx.state.lang}
      return planJob(db, {kind: exportRankingJob, payload, accountId: actor.accountId})
    },
    redirect: (id) => `/jobs/${id}`,
    flash: 'export.planned',
    created: true,
  })
  button('findingOfRow', {
    postTo: `${rankingRoute}/findings`,
    fields: {line: field.integer(1, mostLedgerRows)},
    run: (tx, {ledger}, {line}) => findingFromRow(tx, ledger, line),
    redirect: findingPath,
    flash: 'analysis.said.finding',
    created: true,
  })
}
