import {type Caller, canSome, type Deps} from '#core'
import {idsOf, notFound} from '#lib'
import {listRoutes, type Sheet} from '#services/lists'
import {type Ctx, queryOf, type Routes, translatorFor, withQuery} from '#web'
import {readPlace} from '../day-place.ts'
import {exportedBy} from '../official/list/list.export.ts'
import {pageSize, unitsWithin} from '../official/list/list.ts'
import {ordersUnderWay} from '../order/list/list.store.ts'
import {directoryFor} from '../unit/unit-directory.ts'
import {unitFilter} from '../unit/unit-filter.ts'
import {
  before,
  inOrder,
  itemOf,
  type Probation,
  probationsPage,
  type Reading,
  standingText,
  within,
} from './probation.page.ts'
import {onProbation} from './probation.store.ts'
import {fieldsOf, probationLaw, probationsPath, readProbationFilter} from './probation.ts'

// The probation calendar as a workbook, limited to what the reader may export.

function probationSheet(rows: readonly Probation[], {ability}: Caller, reading: Reading): Sheet {
  const {filter, directory, today, t} = reading
  const of = (name: string) => t(`personnel.official.${name}`)
  const head = (name: string) => t(`personnel.probation.head.${name}`)
  return {
    name: t('personnel.probation.many'),
    sheet: t('personnel.probation.many'),
    headings: [
      of('name'),
      of('position'),
      of('unit'),
      head('since'),
      head('made'),
      head('extended'),
      head('first'),
      head('last'),
      head('standing'),
      head('order'),
    ],
    rows: (async function* () {
      for (const row of rows) {
        const {name, position, unit, since, extended, first, last, order} = itemOf(row, reading)
        yield [
          name,
          position,
          unit,
          since && {date: since},
          row.probationEvaluations,
          t(extended ? 'layout.yes' : 'layout.no'),
          {date: first.dueOn},
          {date: last.dueOn},
          standingText(row, today, t),
          order?.label ?? null,
        ]
      }
    })(),
    count: rows.length,
    eventOf: exportedBy(ability, filter.unit, directory),
  }
}

/** The civil servants on probation and their next evaluations, as a page and a workbook. */
export function probationRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: probationsPath,
    view: 'personnel/official/probations',
    page: (ctx) => pageOf(ctx, deps),
    filters: (ctx) => filtersOf(ctx, deps),
    sheet: (ctx) => sheetOf(ctx, deps),
  })
}

async function readAll(ctx: Ctx, deps: Deps, may: 'read' | 'export') {
  const {db} = deps
  const {caller, lang} = ctx.state
  const {ability} = caller
  if (!canSome(ability, may, 'Official')) throw notFound()
  const filter = readProbationFilter(queryOf(ctx))
  const directory = await directoryFor(db, ability)
  const units = filter.unit === '' ? null : unitsWithin(directory, filter.unit)
  const law = await probationLaw(deps)
  const today = deps.clock.today()
  const all = inOrder(await onProbation(db, ability, {units, may}), law, today)
  const readingOf = async (rows: readonly Probation[]): Promise<Reading> => {
    const ids = idsOf(rows)
    const orders = await ordersUnderWay(db, ability, ids, ['probation-passed', 'probation-failed'])
    return {law, filter, directory, today, ability, orders, lang, t: translatorFor(ctx)}
  }
  return {all, filter, readingOf}
}

async function pageOf(ctx: Ctx, deps: Deps) {
  const {all, filter, readingOf} = await readAll(ctx, deps, 'read')
  const after = readPlace(queryOf(ctx).after ?? '')
  const rest = within(all, filter.tab).filter((row) => after === null || before(after, row) < 0)
  const rows = rest.slice(0, pageSize)
  return probationsPage(all, rows, rest.length > pageSize, await readingOf(rows))
}

async function filtersOf(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Official')) throw notFound()
  const filter = readProbationFilter(queryOf(ctx))
  const t = translatorFor(ctx)
  return {
    list: t('personnel.probation.many'),
    back: withQuery(probationsPath, fieldsOf(filter)),
    chosen: {unit: filter.unit},
    count: filter.unit ? 1 : 0,
    keep: [{name: 'tab', value: filter.tab}],
    filters: [unitFilter(await directoryFor(deps.db, ability))],
  }
}

async function sheetOf(ctx: Ctx, deps: Deps): Promise<Sheet> {
  const {all, filter, readingOf} = await readAll(ctx, deps, 'export')
  const rows = within(all, filter.tab)
  return probationSheet(rows, ctx.state.caller, await readingOf(rows))
}
