import {
  type Ability,
  cachedQuery,
  type Reader,
  type Recorded,
  readInBatches,
  rowById,
  type SqlCondition,
  type Tx,
  visible,
  whoHas,
  withEvents,
  withoutIndex,
} from '#core'
import {addDays, type Day} from '#thai'
import type {Period} from './days.ts'
import type {LeaveTable} from './tables.ts'

export const leaves = withEvents('officialLeave', {
  subject: 'OfficialLeave',
  event: 'personnel.leave',
  // more people read the history than may know the reason
  unlogged: ['reason', 'approvedHalves', 'asSigned'],
  say: {startsAtNoon: Boolean, endsAtNoon: Boolean, cancelFromNoon: Boolean, hasCertificate: Boolean},
})

const inDays = (halves: number) => halves / 2

export const totals = withEvents('officialLeaveTotal', {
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

/** The second event says whose leave it was, which a listener cannot look up any more. */
export async function removeLeave(tx: Tx, row: LeaveTable, more: {unitId: string; reason?: string}): Promise<void> {
  await leaves.remove(tx, row, 'removed', more)
  totals.tell(tx, row, 'recounted', {unitId: more.unitId})
}

export const statements = withEvents('leaveStatement', {
  subject: 'Unit',
  of: 'unitId',
  event: 'personnel.leave',
  unlogged: ['makerIds'],
})

/** Leave that holds its days: it is approved, or may still be. */
export const activeStates = ['waiting', 'approved'] as const

const readable = (ability: Ability) => visible(ability, 'read', 'OfficialLeave', 'official')

const withOfficial = (db: Reader) =>
  db.selectFrom('officialLeave').innerJoin('official', 'official.id', 'officialLeave.officialId')

export const readableLeave = (db: Reader, ability: Ability) => withOfficial(db).where(readable(ability))

/** For callers with a selective condition: the database would otherwise begin with every official in reach. */
const named = (db: Reader, rows: SqlCondition) =>
  withOfficial(db)
    .where(withoutIndex(rows))
    .selectAll('officialLeave')
    .select(['title', 'firstName', 'surname', 'unitId'])
    .orderBy('fromDay')
    .orderBy('officialLeave.id')

export type LeaveRow = Awaited<ReturnType<typeof leaveOn>>[number]

export const visibleLeave = (db: Reader, ability: Ability, id: string): Promise<LeaveRow | undefined> =>
  named(db, readable(ability)).where('officialLeave.id', '=', id).executeTakeFirst()

export const leaveOn = (db: Reader, ability: Ability, day: Day) =>
  named(db, readable(ability))
    .where('state', '=', 'approved')
    .where('toDay', '>=', day)
    .where('fromDay', '<=', day)
    .execute()

/** One person's leave in a period, in every state. */
export const leaveOfOne = (db: Reader, ability: Ability, officialId: string, {from, to}: Period) =>
  named(db, readable(ability))
    .where('officialId', '=', officialId)
    .where('toDay', '>=', from)
    .where('fromDay', '<=', to)
    .execute()

const undecided = cachedQuery((db, {rows}: {rows: SqlCondition}) =>
  named(db, rows).where((where) => where('state', '=', 'waiting').or('cancelFrom', '>', '')),
)

/** Requests for leave, and to cancel it. */
export const undecidedLeave = (db: Reader, ability: Ability) => undecided(db, {rows: readable(ability)})

/** Ordered by first day. It checks no permission. */
export async function activeLeaveOf(db: Reader, officialIds: readonly string[], period: Period): Promise<LeaveTable[]> {
  if (officialIds.length === 0) return []
  return (
    db
      .selectFrom('officialLeave')
      .selectAll()
      .where('officialId', 'in', officialIds)
      // Asking for the active states would let the embedded database read all leave by the index of states.
      .where('state', 'not in', ['refused', 'cancelled'])
      .where('fromDay', '<=', period.to)
      .where('toDay', '>=', period.from)
      .orderBy('fromDay')
      .orderBy('startsAtNoon')
      .execute()
  )
}

/** It checks no permission. */
export const leaveOfId = (db: Reader, id: string) => rowById(db, 'officialLeave', id)

export const totalOf = (db: Reader, officialId: string, halfYearFrom: Day) =>
  db
    .selectFrom('officialLeaveTotal')
    .selectAll()
    .where('officialId', '=', officialId)
    .where('halfYearFrom', '=', halfYearFrom)
    .executeTakeFirst()

/** The account that entered the latest decision. */
export async function decidingAccount(db: Reader, id: string) {
  const events = db.selectFrom('event').where('subject', '=', 'OfficialLeave').where('subjectId', '=', id)
  const rows = await events.select(['type', 'accountId']).orderBy('id').execute()
  return rows.findLast(({type}) => ['personnel.leave.approved', 'personnel.leave.refused'].includes(type))?.accountId
}

/** The subjects of the events that `officialsOfLeaveEvents` reads. */
export const leaveEventSubjects = ['OfficialLeave', 'OfficialLeaveTotal', 'Official', 'Unit', 'Holiday']

const changesAll = ({subject, type}: Recorded) =>
  subject === 'Holiday' || type === 'personnel.leave.stated' || type === 'personnel.leave.statement-withdrawn'

/** Whose figures of leave these events may have changed; null for anybody's. */
export async function officialsOfLeaveEvents(db: Reader, events: readonly Recorded[]): Promise<string[] | null> {
  if (events.some(changesAll)) return null
  const idsOf = (name: string) => events.filter(({subject}) => subject === name).map(({subjectId}) => subjectId)
  const rows = await readInBatches(idsOf('OfficialLeave'), (batch) =>
    db.selectFrom('officialLeave').select('officialId').where('id', 'in', batch),
  )
  return [...new Set([...idsOf('OfficialLeaveTotal'), ...idsOf('Official'), ...rows.map((row) => row.officialId)])]
}

/** One leave changes the balance of all later ones. 'all' has every leave checked. */
export async function leaveTouched(db: Reader, events: readonly Recorded[]): Promise<string[]> {
  const ids = await officialsOfLeaveEvents(db, events)
  if (ids?.length === 0) return []
  const active = db.selectFrom('officialLeave').select('id').where('state', 'in', activeStates)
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

const newsDays = 30

const refusals = ['personnel.leave.refused', 'personnel.leave.cancellation-refused']

const hasRefusals = whoHas((db, since) =>
  db
    .selectFrom('event')
    .leftJoin('officialLeave', 'officialLeave.id', 'event.subjectId')
    .select('officialLeave.officialId')
    .where('event.type', 'in', refusals)
    .where('event.at', '>=', since),
)

/** Recent refusals, of leave or of its cancellation, after which he has not opened it. */
export async function unreadRefusals(db: Reader, officialId: string, now: string) {
  const since = addDays(now.slice(0, 10), -newsDays)
  if (!(await hasRefusals(db, {officialId}, since))) return []
  const events = await eventsSince(db, {officialId, since})
  return [...new Map(events.map((event) => [event.subjectId, event])).values()].filter(({type}) =>
    refusals.includes(type),
  )
}
