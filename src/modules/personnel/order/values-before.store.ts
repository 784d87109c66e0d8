// The posting and salary of an order's people on the day before it takes effect. These values are frozen once the order
// is submitted for signing.
import {type Reader, updateManyRows, type Writer} from '#core'
import {readJson} from '#lib'
import {addDays} from '#thai'
import {loadDatedRowsInForce} from '../official/moment/moment.store.ts'
import {postingFields} from '../official/official-row.ts'
import {parseIncreaseFigures} from './increase/increase.ts'
import type {OrderLineTable, OrderTable} from './tables.ts'
import {parseValuesBeforeOrder} from './values-before.ts'

type Posting = ValuesBeforeOrder['postings'] extends Map<string, infer Row> ? Row : never
type FrozenEve = Posting & {salary: number; terms?: object}
type Lines = readonly OrderLineTable[]

export type ValuesBeforeOrder = Awaited<ReturnType<typeof loadValuesBeforeOrder>>

/**
 * Loads the postings and salaries on the day before an order takes effect from the current personnel files, by official
 * id.
 */
export async function loadValuesBeforeOrder(db: Reader, lines: Lines, {effectiveOn}: OrderTable) {
  const ids = lines.map(({officialId}) => officialId)
  const eve = addDays(effectiveOn, -1)
  return {
    postings: await loadDatedRowsInForce(db, 'officialPosting', ids, eve),
    salaries: await loadDatedRowsInForce(db, 'officialSalary', ids, eve),
  }
}

/**
 * Loads each official's position and salary from before an order, for printing on it. Uses the snapshot saved with the
 * order if there is one. Orders of a salary round save that snapshot when drafted, and other orders when submitted.
 */
export async function loadPrintedValuesBeforeOrder(
  db: Reader,
  lines: Lines,
  order: OrderTable,
): Promise<ValuesBeforeOrder> {
  const isFrozen = ({eve}: OrderLineTable) => eve && (order.state !== 'draft' || order.salaryRoundId !== null)
  const {postings, salaries} = await loadValuesBeforeOrder(
    db,
    lines.filter((line) => !isFrozen(line)),
    order,
  )
  for (const line of lines) {
    if (isFrozen(line)) {
      const {salary, terms, ...posting} = parseValuesBeforeOrder(line.eve ?? '') as FrozenEve
      postings.set(line.officialId, posting)
      salaries.set(line.officialId, {salary})
    } else if (line.toSalary !== null && order.salaryRoundId !== null)
      salaries.set(line.officialId, {salary: line.toSalary - (parseIncreaseFigures(line)?.raised ?? 0)})
  }
  return {postings, salaries}
}

export const serializeValuesBeforeOrder = (values: object): string =>
  JSON.stringify(values, [...postingFields, 'salary'])

/**
 * Saves a snapshot with each line of a personnel order: the official's posting and salary before the order takes
 * effect. The snapshot also holds the line's extra wording from `termsOf` (see `line-terms.ts`).
 */
export async function freezeValuesBeforeOrder(
  db: Writer,
  lines: Lines,
  order: OrderTable,
  termsOf: (line: OrderLineTable) => object,
): Promise<void> {
  const {postings, salaries} = await loadValuesBeforeOrder(db, lines, order)
  const changes = lines.map((line) => {
    const {id, eve, officialId} = line
    const values = readJson<object>(
      serializeValuesBeforeOrder({...postings.get(officialId), ...salaries.get(officialId)}),
    )
    const next = {id, eve: JSON.stringify({...values, terms: termsOf(line)})}
    return {row: {id, eve} as OrderLineTable, next: next as OrderLineTable}
  })
  await updateManyRows(db, 'personnelOrderLine', changes)
}
