import {
  type Ability,
  cachedQuery,
  createRowPrecheck,
  preventIndexUse,
  type Reader,
  type RecordedEvent,
  readInBatches,
  rowById,
  type SqlCondition,
  type Tx,
  visible,
  withEvents,
} from '#core'
import {addDays, type Day} from '#thai'
import type {LeaveDateRange} from './days.ts'
import type {LeaveTable} from './tables.ts'

export const leaves = withEvents('officialLeave', {
  subject: 'OfficialLeave',
  event: 'personnel.leave',
  // The reason for the leave is not logged, because some users who can read the audit trail are not allowed to know it.
  unlogged: ['reason', 'approvedHalves', 'asSigned'],
  say: {
    startsAtNoon: Boolean,
    endsAtNoon: Boolean,
    cancelFromNoon: Boolean,
    hasCertificate: Boolean,
    isFullyPaid: Boolean,
  },
})

const inDays = (halves: number) => halves / 2

export const leaveTotals = withEvents('officialLeaveTotal', {
  subject: 'OfficialLeaveTotal',
  of: 'officialId',
  event: 'personnel.leave',
  known: ['halfYearFrom'],
  unlogged: ['formsIncluded'],
  as: {
    vacationHalves: 'vacationDays',
    leaveHalves: 'leaveDays',
    unexcusedHalves: 'unexcusedDays',
    vacationLeftHalves: 'vacationLeft',
  },
  say: {leaveHalves: inDays, vacationHalves: inDays, unexcusedHalves: inDays, vacationLeftHalves: inDays},
})

/**
 * Deletes a leave record. A second event identifies the official, whom listeners can no longer look up from the deleted
 * row.
 */
export async function removeLeave(tx: Tx, row: LeaveTable, more: {unitId: string; reason?: string}): Promise<void> {
  await leaves.remove(tx, row, 'removed', more)
  leaveTotals.tell(tx, row, 'recounted', {unitId: more.unitId})
}

export const leaveCompletenessStatements = withEvents('leaveStatement', {
  subject: 'Unit',
  of: 'unitId',
  event: 'personnel.leave',
  unlogged: ['makerIds'],
})

/** The statuses in which leave occupies its dates: pending or approved. */
export const activeLeaveStates = ['waiting', 'approved'] as const

const readable = (ability: Ability) => visible(ability, 'read', 'OfficialLeave', 'official')

const withOfficial = (db: Reader) =>
  db.selectFrom('officialLeave').innerJoin('official', 'official.id', 'officialLeave.officialId')

export const selectReadableLeave = (db: Reader, ability: Ability) => withOfficial(db).where(readable(ability))

/**
 * Selects leave records with each official's name and unit. The permission filter `rows` is prevented from using an
 * index, because the database would otherwise go through every visible official first. Callers must therefore add their
 * own narrow filter, such as an ID or a date.
 */
const selectLeaveWithNames = (db: Reader, rows: SqlCondition) =>
  withOfficial(db)
    .where(preventIndexUse(rows))
    .selectAll('officialLeave')
    .select(['title', 'firstName', 'surname', 'unitId'])
    .orderBy('fromDay')
    .orderBy('officialLeave.id')

export type LeaveRow = Awaited<ReturnType<typeof listApprovedLeaveOnDate>>[number]

export const findVisibleLeave = (db: Reader, ability: Ability, id: string): Promise<LeaveRow | undefined> =>
  selectLeaveWithNames(db, readable(ability)).where('officialLeave.id', '=', id).executeTakeFirst()

export const listApprovedLeaveOnDate = (db: Reader, ability: Ability, day: Day) =>
  selectLeaveWithNames(db, readable(ability))
    .where('state', '=', 'approved')
    .where('toDay', '>=', day)
    .where('fromDay', '<=', day)
    .execute()

/** One person's leave in a period, in every state. */
export const listOfficialLeave = (db: Reader, ability: Ability, officialId: string, {from, to}: LeaveDateRange) =>
  selectLeaveWithNames(db, readable(ability))
    .where('officialId', '=', officialId)
    .where('toDay', '>=', from)
    .where('fromDay', '<=', to)
    .execute()

const undecided = cachedQuery((db, {rows}: {rows: SqlCondition}) =>
  selectLeaveWithNames(db, rows).where((where) => where('state', '=', 'waiting').or('cancelFrom', '>', '')),
)

/** Lists the pending leave requests and cancellation requests that the user may see. */
export const listUndecidedLeave = (db: Reader, ability: Ability) => undecided(db, {rows: readable(ability)})

/** Lists the pending and approved leave of these officials in a period, by start date. Does not check permissions. */
export async function listActiveLeave(
  db: Reader,
  officialIds: readonly string[],
  period: LeaveDateRange,
): Promise<LeaveTable[]> {
  if (officialIds.length === 0) return []
  return (
    db
      .selectFrom('officialLeave')
      .selectAll()
      .where('officialId', 'in', officialIds)
      // Exclude the inactive statuses, because matching the active ones would make the embedded database scan all leave
      // through the status index.
      .where('state', 'not in', ['refused', 'cancelled'])
      .where('fromDay', '<=', period.to)
      .where('toDay', '>=', period.from)
      .orderBy('fromDay')
      .orderBy('startsAtNoon')
      .execute()
  )
}

/** Lists the approved leave that was signed and began on or after a date. Does not check permissions. */
export const listLeaveSignedSince = (db: Reader, day: Day) =>
  db
    .selectFrom('officialLeave')
    .selectAll()
    .where('state', '=', 'approved')
    .where('signedAs', 'is not', null)
    .where('decidedOn', '>=', day)
    .where('fromDay', '>=', day)
    .orderBy('officialId')
    .execute()

export const selectLeaveIdsOfOfficials = (db: Reader, officialIds: string[]) =>
  db.selectFrom('officialLeave').select('id').where('officialId', 'in', officialIds)

/** Finds a leave record by id without checking permissions. */
export const findLeaveById = (db: Reader, id: string) => rowById(db, 'officialLeave', id)

export const findLeaveTotal = (db: Reader, officialId: string, halfYearFrom: Day) =>
  db
    .selectFrom('officialLeaveTotal')
    .selectAll()
    .where('officialId', '=', officialId)
    .where('halfYearFrom', '=', halfYearFrom)
    .executeTakeFirst()

/** Finds the ID of the account that most recently approved or rejected a leave request. */
export async function findLeaveDeciderAccount(db: Reader, id: string) {
  const events = db.selectFrom('event').where('subject', '=', 'OfficialLeave').where('subjectId', '=', id)
  const rows = await events.select(['type', 'accountId']).orderBy('id').execute()
  return rows.findLast(({type}) => ['personnel.leave.approved', 'personnel.leave.refused'].includes(type))?.accountId
}

/** The audit event subjects that can affect leave figures. */
export const leaveEventSubjects = ['OfficialLeave', 'OfficialLeaveTotal', 'Official', 'Unit', 'Holiday']

const affectsAllOfficials = ({subject, type}: RecordedEvent) =>
  subject === 'Holiday' || type === 'personnel.leave.stated' || type === 'personnel.leave.statement-withdrawn'

/**
 * Lists the ids of the officials whose leave figures these events may have changed. Returns null if any official may be
 * affected.
 */
export async function listOfficialsWithLeaveChanges(
  db: Reader,
  events: readonly RecordedEvent[],
): Promise<string[] | null> {
  if (events.some(affectsAllOfficials)) return null
  const idsOf = (name: string) => events.filter(({subject}) => subject === name).map(({subjectId}) => subjectId)
  const rows = await readInBatches(idsOf('OfficialLeave'), (batch) =>
    db.selectFrom('officialLeave').select('officialId').where('id', 'in', batch),
  )
  return [...new Set([...idsOf('OfficialLeaveTotal'), ...idsOf('Official'), ...rows.map((row) => row.officialId)])]
}

/**
 * Lists the ids of the leave to check again after these events: all active leave of the affected officials, because one
 * leave changes the balance of later leave. The id 'all' requests a check of every leave.
 */
export async function listLeaveToRecheck(db: Reader, events: readonly RecordedEvent[]): Promise<string[]> {
  const ids = await listOfficialsWithLeaveChanges(db, events)
  if (ids?.length === 0) return []
  const active = db.selectFrom('officialLeave').select('id').where('state', 'in', activeLeaveStates)
  const rows = await (ids ? active.where('officialId', 'in', ids) : active.limit(1)).execute()
  return rows.map(({id}) => (ids ? id : 'all'))
}

const eventsSince = cachedQuery((db, {officialId, since}: {officialId: string; since: string}) =>
  db
    .selectFrom('event')
    .select(['subjectId', 'type'])
    .where('subject', '=', 'OfficialLeave')
    .where('subjectId', 'in', db.selectFrom('officialLeave').select('id').where('officialId', '=', officialId))
    .where('at', '>=', since)
    .where('type', 'like', 'personnel.leave.%')
    .orderBy('id'),
)

const rejectionNoticeDays = 30

const refusals = ['personnel.leave.refused', 'personnel.leave.cancellation-refused']

const hasRefusals = createRowPrecheck((db, since) =>
  db
    .selectFrom('event')
    .leftJoin('officialLeave', 'officialLeave.id', 'event.subjectId')
    .select('officialLeave.officialId')
    .where('event.type', 'in', refusals)
    .where('event.at', '>=', since),
)

/** Lists recent rejections of an official's leave or cancellation requests that the official has not viewed yet. */
export async function listUnreadLeaveRejections(db: Reader, officialId: string, now: string) {
  const since = addDays(now.slice(0, 10), -rejectionNoticeDays)
  if (!(await hasRefusals(db, {officialId}, since))) return []
  const events = await eventsSince(db, {officialId, since})
  return [...new Map(events.map((event) => [event.subjectId, event])).values()].filter(({type}) =>
    refusals.includes(type),
  )
}
