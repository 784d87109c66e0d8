import {type Deps, transact} from '#core'
import {notFound} from '#lib'
import {
  actionRoute,
  type Ctx,
  callerOf,
  type Done,
  type FormState,
  formRoute,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {askAllTests, askTests, sampleLedger} from './analysis.actions.ts'
import {isSample, resultPath, testsPath} from './analysis.ts'
import {shapeOf} from './book.store.ts'
import {ledgerTests, offeredTests} from './ledger-tests.ts'
import {type LedgerRead, ledgerRoute, readLedger, testedLedger} from './read-ledger.ts'
import {resultRoutes} from './result.routes.ts'
import {progressOf, resultsOf} from './result.store.ts'
import {askedOf} from './result.ts'
import {sampleForm, samplesPage} from './samples.page.ts'
import {sampleInput, termsInput} from './terms.ts'
import {testForm, testsPage} from './tests.page.ts'
import {usualFor} from './usual.store.ts'

/** The tests and samples of a ledger. */
export function analysisRoutes(router: Routes, deps: Deps): void {
  router.get(`${ledgerRoute}/tests`, (ctx) => showTests(ctx as Ctx, deps))
  actionRoute(router, `${ledgerRoute}/tests`, (ctx) => submitAll(ctx, deps))
  formRoute(router, {
    path: `${ledgerRoute}/tests/:kind`,
    show: (ctx, formState) => showTestForm(ctx, deps, formState),
    submit: (ctx) => submitTest(ctx, deps),
  })
  router.get(`${ledgerRoute}/samples`, (ctx) => showSamples(ctx as Ctx, deps))
  formRoute(router, {
    path: `${ledgerRoute}/samples/new`,
    action: `${ledgerRoute}/samples`,
    show: (ctx, formState) => showSampleForm(ctx, deps, formState),
    submit: (ctx) => submitSample(ctx, deps),
  })
  resultRoutes(router, deps)
}

async function showTests(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readLedger(ctx, deps)
  const results = await resultsOf(deps.db, read.ledger.id)
  const latest = results.find(({kind}) => !isSample(kind))
  const usual = await usualFor(deps.db, read.ledger, deps.clock.today())
  const progress = await progressOf(deps.db, latest)
  show(ctx, deps, 'audit/analysis/tests', testsPage(read, {results, usual, progress}, translatorFor(ctx)))
}

async function submitAll(ctx: Ctx, deps: Deps): Promise<Done> {
  const {ledger} = await testedLedger(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await askAllTests(tx, ledger)
    return testsPath(ledger)
  })
  return {location, created: true}
}

/** The test named by the address, with its defaults. */
async function testOf(ctx: Ctx, deps: Deps, {ledger}: LedgerRead) {
  const kind = offeredTests(shapeOf(ledger)).find((each) => each === ctx.params.kind)
  if (!kind) throw notFound()
  const usual = await usualFor(deps.db, ledger, deps.clock.today())
  return {kind, usual, defaults: ledgerTests[kind].defaults?.(usual) ?? {}}
}

/** The earlier result whose parameters a form begins with. */
async function likeOf(ctx: Ctx, deps: Deps, {ledger}: LedgerRead) {
  const {like} = queryOf(ctx)
  const found = like && (await resultsOf(deps.db, ledger.id)).find(({id}) => id === like)
  return found ? askedOf(found) : null
}

async function showTestForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const read = await testedLedger(ctx, deps, formState)
  const {kind, usual, defaults} = await testOf(ctx, deps, read)
  const like = await likeOf(ctx, deps, read)
  const params = like?.kind === kind ? like : {kind, parameters: defaults}
  show(ctx, deps, 'form', testForm(read, params, usual, formState, translatorFor(ctx)), formState.status)
}

async function submitTest(ctx: Ctx, deps: Deps): Promise<Done> {
  const read = await testedLedger(ctx, deps)
  const {kind, defaults} = await testOf(ctx, deps, read)
  const parameters = {...defaults, ...readForm(termsInput(defaults), ctx.state.body)}
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const [id = ''] = await askTests(tx, read.ledger, [{kind, parameters}])
    return resultPath(read.ledger, id)
  })
  return {location, created: true}
}

async function showSamples(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readLedger(ctx, deps)
  const results = await resultsOf(deps.db, read.ledger.id)
  show(ctx, deps, 'audit/analysis/samples', samplesPage(read, results, translatorFor(ctx)))
}

async function showSampleForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const read = await testedLedger(ctx, deps, formState)
  const like = await likeOf(ctx, deps, read)
  show(
    ctx,
    deps,
    'form',
    sampleForm(read, like && isSample(like.kind) ? like : null, formState, translatorFor(ctx)),
    formState.status,
  )
}

async function submitSample(ctx: Ctx, deps: Deps): Promise<Done> {
  const {ledger} = await testedLedger(ctx, deps)
  const params = readForm(sampleInput(ledger.rowCount ?? 0), ctx.state.body)
  const location = await sampleLedger(deps, callerOf(ctx), ledger, params)
  return {location, flash: {key: 'paper.said.sampled'}, created: true}
}
