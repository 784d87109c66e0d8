// Routes for setting the salary increase percentages of one budget pool. A GET request previews the percentages given
// in its query string, and a POST saves them.

import {can, type Deps} from '#core'
import {forbidden, notFound, orNotFound, Refusal} from '#lib'
import {
  type Ctx,
  field,
  formGroup,
  getPageViewerContext,
  type Input,
  parseFields,
  parseQueryParams,
  type Routes,
  readPageOffset,
} from '#web'
import {buildFieldError, choiceFilter, readFilters} from '#web/fields'
import {twoDecimalNumberField} from '../hundredths-field.ts'
import {formatHundredthsAsDecimal, hundredPercentInBasisPoints} from '../increase.ts'
import {loadSalaryLaw} from '../law.ts'
import {findSalaryLineWithNames, listSalaryPoolLines, loadSalaryLineFigures} from '../line/line.store.ts'
import {listRoundPools, salaryRoundEntity} from '../round/round.store.ts'
import {parseRoundGrades, poolPath} from '../round/round.ts'
import {eligibilityVerdicts} from '../tables.ts'
import {applyIndividualPercentOverride, setPoolRates} from './pool.actions.ts'
import {
  type IncreaseRatePreview,
  type IncreaseRateTableCell,
  listIncreaseRateWarnings,
  listRateCells,
  type PoolPageData,
  poolPage,
  poolPageSize,
  rateFieldName,
} from './pool.page.ts'
import {parsePoolRatesAndReserve, proposeIncreaseRates, rateCellKey} from './pool.ts'

const rateRows = (cells: readonly IncreaseRateTableCell[], max: number) =>
  field.rows({
    keys: cells.map(rateCellKey),
    nameOf: (_, key) => rateFieldName(key),
    fieldsOf: (key) => ({
      percent: twoDecimalNumberField(max, {
        width: 'figure',
        label: 'salaryPool.rate',
        values: {grade: key.slice(key.indexOf(' ') + 1)},
      }),
    }),
  })

const fields = {
  rates: rateRows([], hundredPercentInBasisPoints),
  reservePercent: twoDecimalNumberField(hundredPercentInBasisPoints, {help: true}),
  ownPercent: twoDecimalNumberField(hundredPercentInBasisPoints, {help: true}),
  remark: field.text(500, {optional: true, neededWhen: 'salaryPool.needed.remark'}),
}

const adaptFieldsToPool = (pool: PoolPageData) => ({
  rates: rateRows(pool.cells, pool.law.most),
  reservePercent: twoDecimalNumberField(pool.law.budget, {help: true}),
  ...(pool.person
    ? {ownPercent: twoDecimalNumberField(pool.law.most, {help: true})}
    : {ownPercent: null, remark: null}),
})

function inputToTrial({person}: PoolPageData, input: Input<typeof fields>): IncreaseRatePreview {
  const rates = Object.fromEntries(input.rates.flatMap(({key, percent}) => (percent === null ? [] : [[key, percent]])))
  const own = person && {id: person.id, ownPercent: input.ownPercent, remark: input.remark}
  return {terms: {rates, reservePercent: input.reservePercent ?? 0}, own, state: 'tried'}
}

/**
 * Returns the percentages to preview: the typed values, the highest values within budget if `try` is 'propose', or else
 * the saved values.
 */
function resolveTrial(pool: PoolPageData, typed: Record<string, unknown> | null): IncreaseRatePreview {
  const saved: IncreaseRatePreview = {terms: parsePoolRatesAndReserve(pool), own: null, state: 'saved'}
  if (typed === null || pool.round.state !== 'open') return saved
  try {
    const present = Object.entries({...fields, ...adaptFieldsToPool(pool)}).filter(([, each]) => each !== null)
    const tried = inputToTrial(pool, parseFields(Object.fromEntries(present) as typeof fields, typed as never))
    if (typed.try !== 'propose') return tried
    const {figures, round, law} = pool
    const rates = proposeIncreaseRates({
      ...tried.terms,
      lines: applyIndividualPercentOverride(figures, tried.own),
      grades: parseRoundGrades(round),
      law,
    })
    return {...tried, terms: {...tried.terms, rates}}
  } catch (error) {
    if (error instanceof Refusal) return {...saved, state: 'unreadable'}
    throw error
  }
}

const typedRates = (pool: PoolPageData, {rates}: IncreaseRatePreview['terms']) =>
  Object.fromEntries(
    pool.cells
      .map(rateCellKey)
      .map((cell) => [rateFieldName(cell), rates[cell] === undefined ? '' : formatHundredthsAsDecimal(rates[cell])]),
  )

type LoadedPool = PoolPageData & {trial: IncreaseRatePreview; typed: Record<string, string | undefined> | null}

async function loadPool(ctx: Ctx, deps: Deps): Promise<LoadedPool> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const round = await salaryRoundEntity.require(db, ability, String(ctx.params.id), 'read')
  const pool = orNotFound((await listRoundPools(db, round.id)).find(({id}) => id === ctx.params.pool))
  const canEdit = can(ability, 'edit', 'SalaryRound', round)
  if (ctx.method === 'POST' && !canEdit) throw forbidden()
  const query = parseQueryParams(ctx)
  const person = (canEdit && query.person && (await findSalaryLineWithNames(db, query.person))) || null
  if (person && person.poolId !== pool.id) throw notFound()
  if (person && !can(ability, 'edit', 'SalaryLine', person)) throw forbidden('salaryLine.problem.own')
  const figures = await loadSalaryLineFigures(db, 'poolId', pool.id)
  const read = {
    ...pool,
    round,
    law: await loadSalaryLaw(deps, db, round),
    figures,
    cells: listRateCells(round, figures),
    person,
  }
  const typed = canEdit && query.try ? query : null
  return {...read, typed, trial: resolveTrial(read, ctx.method === 'POST' ? ctx.state.body : typed)}
}

export function poolRoutes(router: Routes, deps: Deps): void {
  formGroup<LoadedPool>(router, deps, {messages: 'salaryPool', back: ({roundId, id}) => poolPath(roundId, id)})(
    'rates',
    {
      path: poolPath(':id', ':pool'),
      load: (ctx: Ctx) => loadPool(ctx, deps),
      fields,
      adapt: adaptFieldsToPool,
      values: (pool) => ({
        ...typedRates(pool, parsePoolRatesAndReserve(pool)),
        reservePercent: formatHundredthsAsDecimal(pool.reservePercent),
        ownPercent:
          typeof pool.person?.ownPercent === 'number' ? formatHundredthsAsDecimal(pool.person.ownPercent) : '',
        remark: pool.person?.remark,
      }),
      suggest: (pool) => ({
        ...pool.typed,
        ...(pool.typed?.try === 'propose' && pool.trial.state === 'tried' && typedRates(pool, pool.trial.terms)),
      }),
      // When the user previews the increases, keep the version number from when the form was first opened. With the
      // latest number, saving could silently overwrite a change that a colleague made in between.
      version: ({typed, version}) => Number(typed?.version) || version,
      requireVersion: true,
      check: ({ownPercent, remark}) =>
        typeof ownPercent === 'number' && remark === null ? [buildFieldError('remark', 'salaryPool.problem.why')] : [],
      questions: (pool, input) => listIncreaseRateWarnings(pool, inputToTrial(pool, input)),
      view: 'salary/pool',
      async model(pool, {page}, ctx) {
        const {q: text = '', ...query} = parseQueryParams(ctx)
        const q = text.trim().slice(0, 100)
        const {verdict = null} = readFilters(query, {verdict: choiceFilter(eligibilityVerdicts)})
        const from = readPageOffset(ctx)
        const rows = await listSalaryPoolLines(deps.db, pool.id, {
          text: q,
          verdict,
          offset: from,
          limit: poolPageSize + 1,
        })
        const {form, refused} = await page()
        return {...poolPage(pool, pool.trial, {q, verdict, from, rows}, form, getPageViewerContext(ctx, deps)), refused}
      },
      run(tx, pool, input, {version}) {
        const {terms, own} = inputToTrial(pool, input)
        return setPoolRates(tx, deps, {roundId: pool.roundId, id: pool.id, version}, terms, own)
      },
    },
  )
}
