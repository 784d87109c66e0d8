import type {Reader, Writer} from '#core'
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

/** Replaces the votes by name, but keeps the reasons of those whose vote is the same. */
export async function replaceBallots(db: Writer, resolutionId: string, choices: ReadonlyMap<string, Choice | null>) {
  const before = await db.selectFrom('ballot').selectAll().where('resolutionId', '=', resolutionId).execute()
  const reasonOf = (id: string) =>
    before.find((it) => it.memberId === id && it.choice === choices.get(id))?.reason ?? null
  const rows = [...choices].flatMap(([memberId, choice]) =>
    choice === null ? [] : [{id: newId(), resolutionId, memberId, choice, reason: reasonOf(memberId)}],
  )
  await db.deleteFrom('ballot').where('resolutionId', '=', resolutionId).execute()
  if (rows.length > 0) await db.insertInto('ballot').values(rows).execute()
}

/** There are several if one was withdrawn and the item was carried over again. */
export const carriedOnFrom = (db: Reader, itemId: string) =>
  db.selectFrom('agendaItem').select(['id', 'meetingId']).where('carriedFrom', '=', itemId).orderBy('id').execute()

/** The meeting that repeats a failed one. */
export const recallOf = (db: Reader, failedId: string) =>
  db
    .selectFrom('meeting')
    .select(['number', 'year'])
    .where('recallOf', '=', failedId)
    .where('state', '<>', 'cancelled')
    .executeTakeFirst()

export const confirmedMinutesOf = (db: Reader, meetingId: string) =>
  db
    .selectFrom('minutes')
    .select('id')
    .where('meetingId', '=', meetingId)
    .where('state', '=', 'confirmed')
    .executeTakeFirst()

export const isCitedInOrder = async (db: Reader, resolutionId: string): Promise<boolean> =>
  (await db.selectFrom('personnelOrder').select('id').where('resolutionId', '=', resolutionId).execute()).length > 0
