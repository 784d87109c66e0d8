// A pool's form is tried out by GET, with its fields in the query, and saved by POST.
import {can, type Deps} from '#core'
import {forbidden, notFound, orNotFound, Refusal} from '#lib'
import {searchText} from '#thai'
import {type Ctx, field, formGroup, type Input, parseFields, queryOf, type Routes, readerOf, rowsBefore} from '#web'
import {problemAt} from '#web/fields'
import {hundredths} from '../hundredths-field.ts'
import {hundredthsText, wholePercent} from '../increase.ts'
import {lawOf} from '../law.ts'
import {figuresIn, linesOfPool, namedLine} from '../line/line.store.ts'
import {poolsOf, rounds} from '../round/round.store.ts'
import {gradesOf, poolPath} from '../round/round.ts'
import {verdicts} from '../tables.ts'
import {setRates, withOwn} from './pool.actions.ts'
import {
  type Cell,
  cellsOf,
  type PoolRead,
  peopleShown,
  poolPage,
  rateName,
  rateQuestions,
  type Trial,
} from './pool.page.ts'
import {cellOf, proposeRates, termsOf} from './pool.ts'

const rateRows = (cells: readonly Cell[], most: number) =>
  field.rows({
    keys: cells.map(cellOf),
    nameOf: (_, key) => rateName(key),
    fieldsOf: (key) => ({
      percent: hundredths(most, {
        width: 'figure',
        label: 'salaryPool.rate',
        values: {grade: key.slice(key.indexOf(' ') + 1)},
      }),
    }),
  })

const fields = {
  rates: rateRows([], wholePercent),
  reservePercent: hundredths(wholePercent, {help: true}),
  ownPercent: hundredths(wholePercent, {help: true}),
  remark: field.text(500, {optional: true, neededWhen: 'salaryPool.needed.remark'}),
}

const adapted = (pool: PoolRead) => ({
  rates: rateRows(pool.cells, pool.law.most),
  reservePercent: hundredths(pool.law.budget, {help: true}),
  ...(pool.person ? {ownPercent: hundredths(pool.law.most, {help: true})} : {ownPercent: null, remark: null}),
})

function triedOf({person}: PoolRead, input: Input<typeof fields>): Trial {
  const rates = Object.fromEntries(input.rates.flatMap(({key, percent}) => (percent === null ? [] : [[key, percent]])))
  const own = person && {id: person.id, ownPercent: input.ownPercent, remark: input.remark}
  return {terms: {rates, reservePercent: input.reservePercent ?? 0}, own, state: 'tried'}
}

/**
 * Returns the percentages to preview: the typed values, the highest values within budget if `try` is 'propose', or else
 * the saved values.
 */
function trialOf(pool: PoolRead, typed: Record<string, unknown> | null): Trial {
  const saved: Trial = {terms: termsOf(pool), own: null, state: 'saved'}
  if (typed === null || pool.round.state !== 'open') return saved
  try {
    const present = Object.entries({...fields, ...adapted(pool)}).filter(([, each]) => each !== null)
    const tried = triedOf(pool, parseFields(Object.fromEntries(present) as typeof fields, typed as never))
    if (typed.try !== 'propose') return tried
    const {figures, round, law} = pool
    const rates = proposeRates({...tried.terms, lines: withOwn(figures, tried.own), grades: gradesOf(round), law})
    return {...tried, terms: {...tried.terms, rates}}
  } catch (error) {
    if (error instanceof Refusal) return {...saved, state: 'unreadable'}
    throw error
  }
}

const typedRates = (pool: PoolRead, {rates}: Trial['terms']) =>
  Object.fromEntries(
    pool.cells
      .map(cellOf)
      .map((cell) => [rateName(cell), rates[cell] === undefined ? '' : hundredthsText(rates[cell])]),
  )

type Loaded = PoolRead & {trial: Trial; typed: Record<string, string | undefined> | null}

async function poolOf(ctx: Ctx, deps: Deps): Promise<Loaded> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const round = await rounds.require(db, ability, String(ctx.params.id), 'read')
  const pool = orNotFound((await poolsOf(db, round.id)).find(({id}) => id === ctx.params.pool))
  const canEdit = can(ability, 'edit', 'SalaryRound', round)
  if (ctx.method === 'POST' && !canEdit) throw forbidden()
  const query = queryOf(ctx)
  const person = (canEdit && query.person && (await namedLine(db, query.person))) || null
  if (person && person.poolId !== pool.id) throw notFound()
  if (person && !can(ability, 'edit', 'SalaryLine', person)) throw forbidden('salaryLine.problem.own')
  const figures = await figuresIn(db, 'poolId', pool.id)
  const read = {
    ...pool,
    round,
    law: await lawOf(deps, db, round),
    figures,
    cells: cellsOf(round, figures),
    person,
  }
  const typed = canEdit && query.try ? query : null
  return {...read, typed, trial: trialOf(read, ctx.method === 'POST' ? ctx.state.body : typed)}
}

export function poolRoutes(router: Routes, deps: Deps): void {
  formGroup<Loaded>(router, deps, {messages: 'salaryPool', back: ({roundId, id}) => poolPath(roundId, id)})('rates', {
    path: poolPath(':id', ':pool'),
    load: (ctx: Ctx) => poolOf(ctx, deps),
    fields,
    adapt: adapted,
    values: (pool) => ({
      ...typedRates(pool, termsOf(pool)),
      reservePercent: hundredthsText(pool.reservePercent),
      ownPercent: typeof pool.person?.ownPercent === 'number' ? hundredthsText(pool.person.ownPercent) : '',
      remark: pool.person?.remark,
    }),
    suggest: (pool) => ({
      ...pool.typed,
      ...(pool.typed?.try === 'propose' && pool.trial.state === 'tried' && typedRates(pool, pool.trial.terms)),
    }),
    // A preview keeps the version with which the form was opened, so that saving cannot silently overwrite a
    // colleague's changes.
    version: ({typed, version}) => Number(typed?.version) || version,
    requireVersion: true,
    check: ({ownPercent, remark}) =>
      typeof ownPercent === 'number' && remark === null ? [problemAt('remark', 'salaryPool.problem.why')] : [],
    questions: (pool, input) => rateQuestions(pool, triedOf(pool, input)),
    view: 'salary/pool',
    async model(pool, {page}, ctx) {
      const {q: text = '', verdict: wanted} = queryOf(ctx)
      const q = text.trim().slice(0, 100)
      const verdict = verdicts.find((each) => each === wanted) ?? null
      const from = rowsBefore(ctx)
      const rows = await linesOfPool(deps.db, pool.id, {
        text: searchText(q),
        verdict,
        offset: from,
        limit: peopleShown + 1,
      })
      const {form, refused} = await page()
      return {...poolPage(pool, pool.trial, {q, verdict, from, rows}, form, readerOf(ctx, deps)), refused}
    },
    run(tx, pool, input, {version}) {
      const {terms, own} = triedOf(pool, input)
      return setRates(tx, deps, {roundId: pool.roundId, id: pool.id, version}, terms, own)
    },
  })
}
