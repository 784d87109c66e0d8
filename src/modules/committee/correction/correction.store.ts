import type {Reader, Writer} from '#core'
import {newId} from '#lib'
import type {VoteChoice} from '../resolution/vote.ts'
import type {AttendanceTable} from '../tables.ts'

/** Replaces all attendance rows of a meeting. */
export async function replaceAttendance(
  db: Writer,
  meetingId: string,
  stays: readonly AttendanceTable[],
): Promise<void> {
  await db.deleteFrom('attendance').where('meetingId', '=', meetingId).execute()
  if (stays.length > 0)
    await db
      .insertInto('attendance')
      .values([...stays])
      .execute()
}

/** Replaces a resolution's individual ballots, keeping the stated reason of each member whose vote is unchanged. */
export async function replaceBallots(
  db: Writer,
  resolutionId: string,
  choices: ReadonlyMap<string, VoteChoice | null>,
) {
  const before = await db.selectFrom('ballot').selectAll().where('resolutionId', '=', resolutionId).execute()
  function dissentOf(id: string) {
    const ballot = before.find((it) => it.memberId === id && it.choice === choices.get(id))
    return {reason: ballot?.reason ?? null, withoutReason: ballot?.withoutReason ?? null}
  }
  const rows = [...choices].flatMap(([memberId, choice]) =>
    choice === null ? [] : [{id: newId(), resolutionId, memberId, choice, ...dissentOf(memberId)}],
  )
  await db.deleteFrom('ballot').where('resolutionId', '=', resolutionId).execute()
  if (rows.length > 0) await db.insertInto('ballot').values(rows).execute()
}

/**
 * Lists the items to which an item was carried over. There can be several, if one was withdrawn and the item was
 * carried over again.
 */
export const listCarryOverTargets = (db: Reader, itemId: string) =>
  db.selectFrom('agendaItem').select(['id', 'meetingId']).where('carriedFrom', '=', itemId).orderBy('id').execute()

/** Finds the reconvened meeting that replaces a meeting which failed to reach a quorum. */
export const findReconvenedMeeting = (db: Reader, failedId: string) =>
  db
    .selectFrom('meeting')
    .select(['number', 'year'])
    .where('recallOf', '=', failedId)
    .where('state', '<>', 'cancelled')
    .executeTakeFirst()

export const findConfirmedMinutes = (db: Reader, meetingId: string) =>
  db
    .selectFrom('minutes')
    .select('id')
    .where('meetingId', '=', meetingId)
    .where('state', '=', 'confirmed')
    .executeTakeFirst()

/** A draft does not count, because it drops the citation of a resolution that is withdrawn. */
export const isResolutionCitedInOrder = async (db: Reader, resolutionId: string): Promise<boolean> =>
  (await db
    .selectFrom('personnelOrder')
    .select('id')
    .where('resolutionId', '=', resolutionId)
    .where('state', 'not in', ['draft', 'discarded'])
    .executeTakeFirst()) !== undefined
