// A correcting order replaces the whole of an earlier order. These queries find such pairs, and read personnel files as
// they would be without the earlier order.
import {type Reader, readInBatches} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import {officialHistoryTables} from '../../official/official-file.store.ts'
import type {OfficialRow} from '../../official/official-row.ts'
import {type LatestOfficialHistoryStartDates, listOrderLines, orderById} from '../order.store.ts'
import {listHistoriesChangedByOrderLine} from '../order.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'

/** Lists the issued corrections whose original order has not been undone yet. */
export const listCorrectionsWithStandingOriginal = (db: Reader) =>
  db
    .selectFrom('personnelOrder as correction')
    .innerJoin('personnelOrder as original', 'original.id', 'correction.correctsOrderId')
    .select('correction.id')
    .where('correction.state', '=', 'in-force')
    .where('correction.kind', '=', 'correct')
    .where('original.state', '<>', 'cancelled')
    .orderBy('correction.id')
    .execute()

/** Finds the issued order that corrects or cancels each of these orders, by the ID of the earlier order. */
export async function findUndoingOrders(db: Reader, earlier: readonly Pick<OrderTable, 'id' | 'state'>[]) {
  const ids = earlier.filter(({state}) => ['in-force', 'applied', 'cancelled'].includes(state)).map(({id}) => id)
  const rows = await readInBatches(ids, (batch) =>
    db
      .selectFrom('personnelOrder')
      .select(['id', 'kind', 'correctsOrderId'])
      .where('correctsOrderId', 'in', batch)
      .where('kind', 'in', ['correct', 'cancel', 'annul-penalty'])
      .where('state', 'in', ['in-force', 'applied'])
      .orderBy('id', 'desc'),
  )
  return new Map(rows.map((row) => [row.correctsOrderId, row]))
}

/** Finds the order that applies again because this order cancels its correction, unless another order undoes it too. */
export async function findOrderRestoredBy(
  db: Reader,
  order: Pick<OrderTable, 'kind' | 'correctsOrderId'>,
): Promise<OrderTable | undefined> {
  const correction = order.kind === 'cancel' ? await orderById(db, order.correctsOrderId ?? '') : undefined
  if (correction?.kind !== 'correct' || correction.state === 'cancelled') return undefined
  const other = await db
    .selectFrom('personnelOrder')
    .select('id')
    .where('correctsOrderId', '=', correction.correctsOrderId)
    .where('id', '<>', correction.id)
    .where('state', 'in', ['in-force', 'applied'])
    .executeTakeFirst()
  return other ? undefined : orderById(db, correction.correctsOrderId ?? '')
}

/** Lists the lines whose effects are still in the personnel files, and which this correction will undo. */
export async function listReplacedLines(db: Reader, {kind, correctsOrderId}: OrderTable): Promise<OrderLineTable[]> {
  const original = kind === 'correct' ? await orderById(db, correctsOrderId ?? '') : undefined
  return original?.state === 'applied' ? listOrderLines(db, original.id) : []
}

/** The columns of an official that are copied from each history. */
export const columnsFromHistory = {
  posting: [
    'positionId',
    'positionNumber',
    'positionTitle',
    'positionType',
    'positionLevel',
    'positionSince',
    'unitId',
  ],
  salary: ['salary'],
  status: ['status', 'isElsewhere'],
} as const satisfies Record<keyof typeof officialHistoryTables, readonly (keyof OfficialRow)[]>

type File = {row: OfficialRow; latest: LatestOfficialHistoryStartDates}

/** Loads, by official ID, the posting and status that each file would have if these applied lines were undone. */
export async function loadFilesWithoutLines(
  db: Reader,
  lines: readonly OrderLineTable[],
  people: ReadonlyMap<string, OfficialRow>,
  on: Day,
): Promise<Map<string, File>> {
  const files = new Map<string, File>()
  for (const {officialId, heldBefore} of lines) {
    const row = people.get(officialId)
    if (row) files.set(officialId, {row: {...row, ...readJson<Partial<OfficialRow>>(heldBefore ?? '{}')}, latest: {}})
  }
  const written = new Set(lines.flatMap(({id, backId}) => [id, backId]))
  for (const kind of ['posting', 'status'] as const) {
    const rows = await readInBatches([...files.keys()], (batch) =>
      db
        .selectFrom(officialHistoryTables[kind])
        .selectAll()
        .where('officialId', 'in', batch)
        .where('supersededAt', 'is', null)
        .orderBy('validFrom')
        .orderBy('id'),
    )
    const remaining = Map.groupBy(
      rows.filter(({id, lineId}) => !written.has(lineId ?? id)),
      ({officialId}) => officialId,
    )
    for (const line of lines) {
      const file = files.get(line.officialId)
      const history = remaining.get(line.officialId)
      if (!file || !history) continue
      file.latest[kind] = history.at(-1)?.validFrom ?? null
      const then: Record<string, unknown> | undefined = history.findLast(({validFrom}) => (validFrom ?? '') <= on)
      if (then && listHistoriesChangedByOrderLine(line).includes(kind))
        for (const name of columnsFromHistory[kind]) Object.assign(file.row, {[name]: then[name] ?? null})
    }
  }
  return files
}
