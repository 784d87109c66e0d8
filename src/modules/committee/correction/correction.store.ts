import type {Writer} from '#core'
import {newId} from '#lib'
import type {Choice} from '../resolution/vote.ts'
import type {AttendanceTable} from '../tables.ts'

/** Replaces all stays in the room during a meeting. */
export async function replaceStays(db: Writer, meetingId: string, stays: readonly AttendanceTable[]): Promise<void> {
  await db.deleteFrom('attendance').where('meetingId', '=', meetingId).execute()
  if (stays.length > 0)
    await db
      .insertInto('attendance')
      .values([...stays])
      .execute()
}

/** Replaces the votes by name, but keeps the reasons of those who still voted against. */
export async function replaceBallots(db: Writer, resolutionId: string, choices: ReadonlyMap<string, Choice | null>) {
  const before = await db.selectFrom('ballot').selectAll().where('resolutionId', '=', resolutionId).execute()
  const reasonOf = (memberId: string) => before.find((each) => each.memberId === memberId)?.reason ?? null
  const rows = [...choices].flatMap(([memberId, choice]) =>
    choice === null
      ? []
      : [{id: newId(), resolutionId, memberId, choice, reason: choice === 'against' ? reasonOf(memberId) : null}],
  )
  await db.deleteFrom('ballot').where('resolutionId', '=', resolutionId).execute()
  if (rows.length > 0) await db.insertInto('ballot').values(rows).execute()
}
