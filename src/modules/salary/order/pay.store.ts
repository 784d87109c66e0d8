// Queries the personnel files and orders for the salaries of the officials in a salary round.
import {type Deps, type Reader, readInBatches} from '#core'
import type {Message} from '#lib'
import {
  leftServiceStatus,
  loadPaidShareLookup,
  parseIncreaseFigures,
  type SalaryIncreaseFigures,
  selectSalariesWithSourceOrder,
  suspendedStatus,
} from '#modules/personnel'
import type {Day} from '#thai'
import {findRowValidOn} from './pay-plan.ts'

const byOfficial = <Row extends {officialId: string}>(rows: Row[]) => Map.groupBy(rows, ({officialId}) => officialId)

/**
 * Loads the full salary history of each official in `ids` who has a salary change on or after `from`. The other
 * officials are omitted, because they have no later salary that an increase on that date could affect.
 */
export async function loadSalaryHistoryRows(db: Reader, ids: string[], from: Day) {
  const later = await readInBatches(ids, (batch) =>
    db
      .selectFrom('officialSalary')
      .select('officialId')
      .where('officialId', 'in', batch)
      .where('validFrom', '>=', from),
  )
  const people = new Set(later.map(({officialId}) => officialId))
  return byOfficial(
    await readInBatches(people, (batch) => selectSalariesWithSourceOrder(db).where('pay.officialId', 'in', batch)),
  )
}

/**
 * Returns `paidShare`, the share of a day's pay that this province owes an official on a date from `from`, and
 * `exitOf`, which describes when the official left.
 */
export async function loadPayrollStatus(deps: Deps, db: Reader, ids: string[], from: Day) {
  const rows = await readInBatches(ids, (batch) =>
    db
      .selectFrom('officialStatus as dated')
      .innerJoin('official', 'official.id', 'dated.officialId')
      .select(['dated.officialId', 'dated.validFrom', 'dated.status', 'dated.isElsewhere', 'official.retiresOn'])
      .where('dated.officialId', 'in', batch)
      .where('dated.supersededAt', 'is', null)
      .orderBy('dated.validFrom')
      .orderBy('dated.id'),
  )
  const statuses = byOfficial(rows)
  const shareAfterLeave = await loadPaidShareLookup(deps, db, ids, from)
  function paidShare(officialId: string, day: Day): number {
    const {status, retiresOn = null} = findRowValidOn(statuses.get(officialId), day) ?? {}
    const isServing =
      status !== leftServiceStatus && status !== suspendedStatus && (retiresOn === null || day < retiresOn)
    return isServing ? shareAfterLeave(officialId, day) : 0
  }
  function exitOf(officialId: string): Message | null {
    const last = statuses.get(officialId)?.at(-1)
    if (last?.status !== leftServiceStatus || last.validFrom === null) return null
    return {key: last.isElsewhere ? 'salaryLine.movedOn' : 'salaryLine.leftOn', values: {day: last.validFrom}}
  }
  return {paidShare, exitOf}
}

/** Lists the entries of these orders, earliest first. `officialId` limits the list to one official. */
export async function listSalaryOrderEntries(db: Reader, orders: readonly {id: string}[], officialIds?: string[]) {
  const rows = await db
    .selectFrom('personnelOrderLine')
    .select(['id', 'orderId', 'officialId', 'toSalary', 'details'])
    .where('orderId', 'in', ['', ...orders.map(({id}) => id)])
    .$if(officialIds !== undefined, (query) => query.where('officialId', 'in', ['', ...(officialIds ?? [])]))
    .orderBy('id')
    .execute()
  return rows.map(({details, ...row}) => ({...row, ...(parseIncreaseFigures({details}) as SalaryIncreaseFigures)}))
}

/**
 * Salaries from pending amendments that are not yet in the personnel files, keyed by official ID. Later rounds'
 * increases are calculated as if these salaries already applied.
 */
export type PendingAmendedSalaries = Map<string, {validFrom: Day; salary: number; orderId?: string}[]>

export async function loadSalariesBeingAmended(db: Reader): Promise<PendingAmendedSalaries> {
  const orders = await db
    .selectFrom('personnelOrder')
    .select(['id', 'effectiveOn'])
    .where('kind', '=', 'salary')
    .where('salaryRoundId', 'is not', null)
    .where('correctsOrderId', 'is not', null)
    .where('state', 'in', ['draft', 'proposed', 'approved', 'in-force'])
    .execute()
  const planned: PendingAmendedSalaries = new Map()
  for (const {orderId, officialId, toSalary, restated = []} of await listSalaryOrderEntries(db, orders)) {
    const validFrom = orders.find(({id}) => id === orderId)?.effectiveOn ?? ''
    planned.getOrInsert(officialId, []).push({validFrom, salary: toSalary ?? 0, orderId}, ...restated)
  }
  return planned
}
