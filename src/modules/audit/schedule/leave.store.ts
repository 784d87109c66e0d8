import {type Reader, withEvents} from '#core'
import type {AuditorLeaveTable} from '../engagement/tables.ts'
import type {Span} from './working-time.ts'

export const leaves = withEvents('auditorLeave', {
  subject: 'Auditor',
  of: 'officialId',
  event: 'audit.auditor',
  as: {kind: 'leaveKind'},
  known: ['kind', 'fromDay'],
})

/** The leave of these auditors that falls into a period, ordered by first day. */
export async function leavesOf(
  db: Reader,
  officialIds: readonly string[],
  {fromDay, toDay}: Span,
): Promise<AuditorLeaveTable[]> {
  if (officialIds.length === 0) return []
  return db
    .selectFrom('auditorLeave')
    .selectAll()
    .where('officialId', 'in', officialIds)
    .where('fromDay', '<=', toDay)
    .where('toDay', '>=', fromDay)
    .orderBy('fromDay')
    .orderBy('id')
    .execute()
}

export const leaveById = (db: Reader, id: string): Promise<AuditorLeaveTable | undefined> =>
  db.selectFrom('auditorLeave').selectAll().where('id', '=', id).executeTakeFirst()
