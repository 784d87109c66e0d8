// Refuses rows that would undo what an order changed. Only another order may do that, and a workbook is often older
// than the latest orders.
import type {Reader} from '#core'
import type {Message} from '#lib'
import type {CellProblem} from '#lib/tables'
import type {OfficialRow} from '../official/official-row.ts'
import {overseersIn} from '../official/overseer.store.ts'
import {type AppliedLine, appliedLinesOf} from '../order/list/list.store.ts'
import {writtenOrder} from '../order/order.ts'
import {orderBehind} from '../order/ordered-values.ts'
import {headingOf} from '../workbook/columns.ts'
import type {FieldChange} from './import.ts'
import {fieldsOf} from './import-effect.ts'
import {nameOf, type PlannedRow} from './import-plan.ts'
import {cellsChanged, moves, type UnitNames} from './import-row.ts'
import {plain} from './import-value.ts'

/** Takes no query if no row changes what orders change. */
export async function refuseOrdered(
  db: Reader,
  planned: PlannedRow<OfficialRow>[],
  namesOf: UnitNames,
  today: string,
): Promise<PlannedRow<OfficialRow>[]> {
  const ids = planned.flatMap((row) => (row.outcome === 'changed' && row.changes.some(isOrders) ? [row.stored.id] : []))
  if (ids.length === 0) return planned
  const lines = Map.groupBy(await appliedLinesOf(db, ids), ({officialId}) => officialId)
  const {atStake} = await overseersIn(db, today)
  return planned.map((row) => {
    if (row.outcome !== 'changed') return row
    const problems = row.changes.filter(isOrders).flatMap((change) => {
      const order = orderBehind(change, lines.get(row.stored.id) ?? [])
      if (order) return problemsAt(row.row, change, orderedProblem(order), namesOf)
      const role = atStake(row.stored, {...row.stored, ...fieldsOf([change], 'after')})
      if (!role) return []
      const problem = {key: 'official.overseer.follows', values: {role}}
      return problemsAt(row.row, change, {problem, hint: {key: 'official.overseer.notByImport'}}, namesOf)
    })
    if (problems.length === 0) return row
    const {nationalId, warnings, stored} = row
    return {outcome: 'refused', row: row.row, nationalId, warnings, name: nameOf(stored), problems}
  })
}

/** The first day of the post is an order's too: with another one, the order's own dated row would be replaced. */
const isOrders = (change: FieldChange): boolean =>
  moves([change]) || (change.field === 'positionSince' && change.before !== null)

function orderedProblem(order: AppliedLine) {
  const day = order.effectiveOn
  // whoever reads this import may not be allowed to know of a secret order
  const number = order.secret === 1 ? null : writtenOrder(order)
  const problem: Message =
    number === null
      ? {key: 'import.refused.orderedSecret', values: {day}}
      : {key: 'import.refused.ordered', values: {number, day}}
  return {problem, hint: {key: 'import.refused.orderedHint'}}
}

function problemsAt(row: number, change: FieldChange, why: Pick<CellProblem, 'problem' | 'hint'>, namesOf: UnitNames) {
  return cellsChanged([change], namesOf).map(({field, after}) => ({
    row,
    column: headingOf(field),
    value: plain(field, after) ?? '',
    ...why,
  }))
}
