import {type Reader, withEvents} from '#core'
import {activeLeaveOf, isIllness, type LeaveTable, leaveOfId} from '#modules/personnel'
import type {Absence} from './leave.ts'
import type {Span} from './working-time.ts'

/** Training and other work. Leave itself is in the personnel record. */
export const leaves = withEvents('auditorLeave', {
  subject: 'Auditor',
  of: 'officialId',
  event: 'audit.auditor',
  as: {kind: 'leaveKind'},
  known: ['kind', 'fromDay'],
})

/** Half a day takes the whole day from the schedule. */
const absenceOf = ({id, officialId, kind, fromDay, toDay, reason, state, version, ...row}: LeaveTable): Absence => ({
  ...{id, officialId, fromDay, toDay, version, recordedAt: row.recordedAt, recordedByName: row.recordedByName},
  kind: kind === 'vacation' ? kind : isIllness(kind) ? 'sick' : 'leave',
  note: reason,
  isFixed: state !== 'waiting' || (kind !== 'vacation' && kind !== 'sick') || row.startsAtNoon + row.endsAtNoon > 0,
})

/** The absences of these auditors that fall into a period, ordered by first day. */
export async function leavesOf(db: Reader, officialIds: readonly string[], {fromDay, toDay}: Span): Promise<Absence[]> {
  if (officialIds.length === 0) return []
  const atWork = await db
    .selectFrom('auditorLeave')
    .selectAll()
    .where('officialId', 'in', officialIds)
    .where('fromDay', '<=', toDay)
    .where('toDay', '>=', fromDay)
    .execute()
  const onLeave = await activeLeaveOf(db, officialIds, {from: fromDay, to: toDay})
  const all: Absence[] = [...atWork, ...onLeave.map(absenceOf)]
  return all.sort((one, other) => (one.fromDay + one.id < other.fromDay + other.id ? -1 : 1))
}

export async function leaveById(db: Reader, id: string): Promise<Absence | undefined> {
  const leave = await leaveOfId(db, id)
  return leave ? absenceOf(leave) : db.selectFrom('auditorLeave').selectAll().where('id', '=', id).executeTakeFirst()
}
