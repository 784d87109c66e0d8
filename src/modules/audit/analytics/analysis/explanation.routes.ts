import type {Deps, Translate} from '#core'
import {conflict, idPattern, idsOf, notFound} from '#lib'
import {type Ctx, field, formGroup, queryOf, type Routes, readerOf} from '#web'
import {ticked} from '#web/fields'
import {isSample, rankingPath, resultPath} from './analysis.ts'
import {explainHits, revokeExplanation} from './explanation.actions.ts'
import {describedExplanations, describedHits, hitId} from './explanation.page.ts'
import {recordedWith} from './explanation.store.ts'
import {openHits, reviewed} from './explanation.ts'
import {explanationText, numberedHits} from './hits.page.ts'
import {rankedResults} from './ranking.ts'
import {crumbsToLedger, ledgerRoute, loadForTester, requireTestable} from './read-ledger.ts'
import {resultsById} from './result.store.ts'
import {nameOf} from './result.ts'

const mostAtOnce = 500

type Origin = Awaited<ReturnType<typeof loadOrigin>>

const backOf = ({ledger, result}: Origin) => (result ? resultPath(ledger, result.id) : rankingPath(ledger))

/** The query says what the form is about, so a refused form needs it again. */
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
      return {hits: {options, help: isCut ? 'hit.help.firstHits' : 'hit.help.hits', values: {most: mostAtOnce}}}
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

/** `result`: the one from whose page the reader comes; null if he comes from the ranking. */
async function loadOrigin(ctx: Ctx, deps: Deps) {
  const data = await loadForTester(ctx, deps)
  const id = queryOf(ctx).result ?? ''
  const [result] = await resultsById(deps.db, idPattern.test(id) ? [id] : [])
  return {...data, result: result?.ledgerId === data.ledger.id && !isSample(result.kind) ? result : null}
}

/** The open hits that were ticked in a result, or those of the rows that were ticked in the ranking. */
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
  return {...data, hits: hits.slice(0, mostAtOnce), isCut: hits.length > mostAtOnce}
}

/** `others`: how many that were recorded with it still stand. @throws Refusal not-found */
async function loadExplanation(ctx: Ctx, deps: Deps) {
  const data = await loadOrigin(ctx, deps)
  const id = String(ctx.params.explanationId)
  const rows = idPattern.test(id) ? await recordedWith(deps.db, data.ledger.id, id) : []
  const explanation = rows.find((row) => row.id === id)
  if (!explanation) throw notFound()
  return {...data, explanation, others: rows.filter((row) => row.id !== id && row.revokedIn === null).length}
}
