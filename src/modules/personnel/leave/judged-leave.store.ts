// Selects the leave for which compliance results are stored: leave that is pending, has not ended, or may breach a rule.
import {setImmediate} from 'node:timers/promises'
import {type Reader, type RecordBatchSelector, readBatch} from '#core'
import {pluckIds} from '#lib'
import {type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {leftServiceStatus} from '../official/official-status.ts'
import {buildStoredLeaveFacts} from './balance.ts'
import type {LeaveLaw} from './law.ts'
import {activeLeaveStates, leaveEventSubjects} from './leave.store.ts'
import {isSignedTooLow} from './leave.ts'
import {filterLeaveNearLimit} from './near-limit.ts'
import {loadOfficialLeaveProfiles} from './person.store.ts'
import {findUnitAtLeaveDecision} from './person.ts'
import type {LeaveTable} from './tables.ts'

const isActive = ({state}: Pick<LeaveTable, 'state'>) => activeLeaveStates.some((each) => each === state)

const isOpen = ({state, toDay}: Pick<LeaveTable, 'state' | 'toDay'>, day: Day) => state === 'waiting' || toDay >= day

/** Loads the rule facts of the given leave records, omitting finished leave that breaches no rule. */
async function readRecords(db: Reader, ids: string[], law: LeaveLaw, day: Day) {
  const rows = (await readBatch(db.selectFrom('officialLeave').selectAll(), 'id', {ids})).filter(isActive)
  if (rows.length === 0) return []
  const people = await loadOfficialLeaveProfiles(
    db,
    rows.map(({officialId}) => officialId),
  )
  return rows.flatMap((row) => {
    const person = people.get(row.officialId)!
    const facts = buildStoredLeaveFacts(person, row, law)
    // Access to leave follows the official, but a breach stays with the unit in which the leave was decided.
    const owedBy = {unitId: findUnitAtLeaveDecision(person, row.decidedOn)}
    return isOpen(row, day) || law.mayBeBreached(facts, day)
      ? [{id: row.id, label: person.name, unitId: person.unitId, owedBy, facts}]
      : []
  })
}

const rowsPerRead = 5000

/**
 * Loads the dates of the pending and approved leave whose ID is above `after`, and of the earlier leave that can count
 * towards its limits. Reads in primary key order, which is faster than reading by official or status.
 */
async function readActiveSpans(db: Reader, after: string) {
  const {firstDay} = await db
    .selectFrom('officialLeave')
    .select(({fn}) => fn.min<Day | null>('fromDay').as('firstDay'))
    .where('id', '>', after)
    .executeTakeFirstOrThrow()
  if (firstDay === null) return []
  // Limits apply to a fiscal year or to adjoining leave, which can begin in the year before.
  const since = fiscalYearStart(fiscalYearOf(firstDay) - 1)
  const all = db
    .selectFrom('officialLeave')
    .select([
      'id',
      'officialId',
      'kind',
      'fromDay',
      'toDay',
      'startsAtNoon',
      'endsAtNoon',
      'state',
      'approver',
      'signedAs',
    ])
    .where('toDay', '>=', since)
  const rows: Awaited<ReturnType<typeof all.execute>> = []
  for (let wanted = 0; rows.length === wanted; wanted += rowsPerRead) {
    rows.push(...(await readBatch(all, 'id', {after: rows.at(-1)?.id ?? null, limit: rowsPerRead})))
    await setImmediate()
  }
  return rows.filter(isActive)
}

/** For each official who has ever left the service, the day of the latest change of status. */
async function readLatestReturns(db: Reader) {
  const statuses = db.selectFrom('officialStatus').where('supersededAt', 'is', null)
  const rows = await statuses
    .select(['officialId', 'validFrom'])
    .where('status', '<>', leftServiceStatus)
    .where('officialId', 'in', statuses.select('officialId').where('status', '=', leftServiceStatus))
    .orderBy('validFrom')
    .execute()
  return new Map(rows.map(({officialId, validFrom}) => [officialId, validFrom]))
}

const officialsPerScan = 500

/** Finds the sorted IDs above `after` of the leave that needs stored compliance results. */
async function scanLeave(db: Reader, law: LeaveLaw, day: Day, after: string): Promise<string[]> {
  const spans = await readActiveSpans(db, after)
  const found = new Set(pluckIds(spans.filter((leave) => isOpen(leave, day) || isSignedTooLow(leave))))
  const byOfficial = Map.groupBy(spans, ({officialId}) => officialId)
  const returns = await readLatestReturns(db)
  const officials = await db.selectFrom('official').select(['id', 'personnelType', 'enteredOn']).execute()
  for (let from = 0; from < officials.length; from += officialsPerScan) {
    const batch = officials.slice(from, from + officialsPerScan)
    const nearLimit = batch.flatMap(({id, personnelType, enteredOn}) => {
      const backOn = returns.get(id) ?? enteredOn
      const latestStartOn = backOn > enteredOn ? backOn : enteredOn
      return filterLeaveNearLimit(byOfficial.get(id) ?? [], {personnelType, latestStartOn}, law)
    })
    const unsettled = nearLimit.filter(({id}) => id > after && !found.has(id))
    const unsettledIds = new Set(pluckIds(unsettled))
    for (const person of (
      await loadOfficialLeaveProfiles(
        db,
        unsettled.map(({officialId}) => officialId),
      )
    ).values())
      for (const leave of person.leaves)
        if (unsettledIds.has(leave.id) && law.mayBeBreached(buildStoredLeaveFacts(person, leave, law), day))
          found.add(leave.id)
    await setImmediate()
  }
  return [...found].filter((id) => id > after).sort()
}

type Scan = {day: Day; after: string; lastEventId: string; ids: string[]}

/**
 * Caches, for each database, the IDs of the leave records that need a compliance check. The shared query cache cannot
 * be used, because the check reads inside transactions. Two scans are kept, because the forecast reads its first and its
 * last day in turn.
 */
const scans = new WeakMap<object, Scan[]>()

/**
 * Returns the IDs of the leave records that need a compliance check, starting after the ID `after`. The first batch
 * of a check scans the leave. Later batches reuse that scan until a relevant record or rule changes.
 */
async function scannedIdsAfter(db: Reader, after: string, law: LeaveLaw, day: Day): Promise<string[]> {
  const {adapter} = db.getExecutor()
  const recent = scans.get(adapter) ?? []
  let scan = recent.find((each) => each.day === day)
  if (!scan || after <= scan.after || (await isOutdated(db, scan))) {
    const last = await db.selectFrom('event').select('id').orderBy('id', 'desc').limit(1).executeTakeFirst()
    scan = {day, after, lastEventId: last?.id ?? '', ids: await scanLeave(db, law, day, after)}
    scans.set(adapter, [scan, ...recent.filter((each) => each.day !== day).slice(0, 1)])
  }
  return scan.ids.filter((id) => id > after)
}

async function isOutdated(db: Reader, {lastEventId}: Scan): Promise<boolean> {
  const events = await db.selectFrom('event').select('subject').where('id', '>', lastEventId).execute()
  return events.some(({subject}) => [...leaveEventSubjects, 'OfficeParameter', 'RuleChange'].includes(subject))
}

/** Loads one batch of leave records with their facts for a compliance check. */
export async function loadLeaveForRuleCheck(db: Reader, which: RecordBatchSelector, law: LeaveLaw, day: Day) {
  if ('ids' in which) return readRecords(db, which.ids, law, day)
  const ids = await scannedIdsAfter(db, which.after ?? '', law, day)
  const records = []
  while (ids.length > 0 && records.length < which.limit)
    records.push(...(await readRecords(db, ids.splice(0, which.limit), law, day)))
  return records.slice(0, which.limit)
}

export const hasAnyLeave = async (db: Reader): Promise<boolean> =>
  (await db.selectFrom('officialLeave').select('id').limit(1).executeTakeFirst()) !== undefined
