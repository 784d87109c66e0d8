// Applies backdated personnel orders. Such an order inserts a row into the middle of an official's history. Later rows
// that only repeated the old value are updated to the new one. A row that the order adds on a later date has an ID of
// its own, and names the order's line in `lineId`.
import {inBatches, insertMany, type Reader, type Tx} from '#core'
import {newId} from '#lib'
import {addDays, type Day, endOfTime} from '#thai'
import {loadDatedRowsInForce} from '../../official/moment/moment.store.ts'
import {type OfficialRow, recalculateOfficialColumns, toPostingColumns} from '../../official/official-row.ts'
import type {OfficialHistoryRow, PostingColumns} from '../../tables.ts'
import {parseIncreaseFigures} from '../increase/increase.ts'
import {pickValuesSetByOrderLine} from '../line-values.ts'
import type {OrderLineTable} from '../tables.ts'

type Lines = readonly OrderLineTable[]
type Posting = OfficialHistoryRow & PostingColumns
type Promotion = {eve: Posting; later: Posting[]}

/**
 * Finds the backdated promotions among these order lines, keyed by line id. A promotion is backdated if the official
 * already has postings from `on` onwards. Only promotions within the same position are returned. After a backdated move
 * to another position, the later orders would move the official out of a position that they no longer held.
 */
export async function findBackdatedPromotions(db: Reader, lines: Lines, on: Day): Promise<Map<string, Promotion>> {
  const promotions = lines.filter(({action}) => action === 'promote')
  const ids = promotions.map(({officialId}) => officialId)
  const rows: Posting[] = []
  await inBatches(ids, async (batch) => {
    const theirs = db.selectFrom('officialPosting').selectAll().where('officialId', 'in', batch)
    rows.push(...(await theirs.where('supersededAt', 'is', null).where('validFrom', '>=', on).orderBy('id').execute()))
  })
  const byOfficial = Map.groupBy(rows, ({officialId}) => officialId)
  const eves = await loadDatedRowsInForce(db, 'officialPosting', [...byOfficial.keys()], addDays(on, -1))
  const found = new Map<string, Promotion>()
  for (const {id, officialId, toUnitId, toPositionNumber, toPositionLevel} of promotions) {
    const eve = eves.get(officialId) as Posting | undefined
    const later = [...new Map(byOfficial.get(officialId)?.map((row) => [row.validFrom, row])).values()]
    const stays = [null, eve?.unitId].includes(toUnitId) && [null, eve?.positionNumber].includes(toPositionNumber)
    const isRepeated = later.some((row) => row.validFrom === on && row.positionLevel === toPositionLevel)
    if (eve && stays && !isRepeated) found.set(id, {eve, later})
  }
  return found
}

export const applyPostingToOfficialRow = (row: OfficialRow, posting: Posting | undefined): OfficialRow =>
  posting
    ? ({...row, ...toPostingColumns({...row, ...posting} as OfficialRow, posting.positionId)} as OfficialRow)
    : row

type Change = {line: OrderLineTable; row: OfficialRow; next: OfficialRow}

/**
 * When an order backdates a salary or promotion, updates the official's later salary and posting history to match. Call
 * it after the history rows for the order's own entries have been written.
 * @returns the changes, each with the official's current row
 */
export async function propagateBackdatedChanges(
  tx: Tx,
  changes: Change[],
  promotions: Map<string, Promotion>,
  on: Day,
) {
  const following = ({id: lineId, officialId}: OrderLineTable, validFrom: Day | null) => {
    const pending = Number((validFrom ?? '') > tx.today)
    return {id: newId(), officialId, lineId, validFrom, pending, recordedAt: tx.now, supersededAt: null}
  }
  const peopleOf = (some: Change[]) => some.map(({row}) => row.id)
  const giving = changes.filter(({line}) => line.toSalary !== null)
  const latest = await loadDatedRowsInForce(tx.db, 'officialSalary', peopleOf(giving), endOfTime)
  const paid = giving.filter(
    ({line}) => latest.get(line.officialId)?.id !== line.id || parseIncreaseFigures(line)?.restated,
  )
  // When two salary rows share a date, the row with the higher (newer) ID applies. An order line's row reuses the
  // line's ID, which was created at drafting and may be the lower one. In that case, add a row with a fresh ID.
  const onDay = await loadDatedRowsInForce(tx.db, 'officialSalary', peopleOf(paid), on)
  const salaries = paid.flatMap(({line}) => {
    const own = onDay.get(line.officialId)?.id === line.id ? [] : [{validFrom: on, salary: line.toSalary}]
    const steps = [...own, ...(parseIncreaseFigures(line)?.restated ?? [])]
    return steps.map(({validFrom, salary}) => ({...following(line, validFrom), salary}))
  })
  await insertMany(tx.db, 'officialSalary', salaries)
  const promoted = changes.filter(({line}) => promotions.has(line.id))
  const postings = promoted.flatMap(({line}) => {
    const {eve, later} = promotions.get(line.id) as Promotion
    const {positionType, positionLevel, positionTitle} = {...eve, ...pickValuesSetByOrderLine(line, on)}
    return later
      .filter((row) => row.positionType === eve.positionType && row.positionLevel === eve.positionLevel)
      .map((row) => ({
        ...row,
        ...following(line, row.validFrom),
        ...{positionType, positionLevel},
        ...(row.positionTitle === eve.positionTitle && {positionTitle}),
      }))
  })
  await insertMany(tx.db, 'officialPosting', postings)
  const salariesNow = await loadDatedRowsInForce(tx.db, 'officialSalary', peopleOf(paid), tx.today)
  const postingsNow = await loadDatedRowsInForce(tx.db, 'officialPosting', peopleOf(promoted), tx.today)
  return changes.map((change) => {
    const {row, next} = change
    const salary = (salariesNow.get(row.id) ?? next).salary as number | null
    const posting = postingsNow.get(row.id) as Posting | undefined
    if (salary === next.salary && !posting) return change
    const today = applyPostingToOfficialRow({...next, salary}, posting)
    return {...change, next: {...today, ...recalculateOfficialColumns(next, today)}}
  })
}
