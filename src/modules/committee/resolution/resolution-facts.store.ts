// What the rules look at of resolutions: read together, never one by one.
import {sql} from 'kysely'
import {inBatches, type Reader} from '#core'
import type {Which} from '../meeting/meeting-facts.store.ts'

/** With what was decided, and where: enough to know whether a third was a quorum. */
export async function resolutionsToEvaluate(db: Reader, which: Which) {
  const query = db
    .selectFrom('resolution')
    .innerJoin('agendaItem', 'agendaItem.id', 'resolution.itemId')
    .innerJoin('meeting', 'meeting.id', 'resolution.meetingId')
    .innerJoin('committee', 'committee.id', 'meeting.committeeId')
    .leftJoin('meeting as failed', 'failed.id', 'meeting.recallOf')
    .selectAll('resolution')
    .select(['agendaItem.title', 'meeting.heldOn', 'meeting.recallStated', 'meeting.number', 'meeting.year'])
    .select(['committee.kind as committeeKind', 'failed.heldOn as failedOn'])
    .orderBy('resolution.id')
  if (!('ids' in which))
    return query
      .$if(which.after !== null, (all) => all.where('resolution.id', '>', which.after ?? ''))
      .limit(sql.lit(which.limit))
      .execute()
  const found: Awaited<ReturnType<typeof query.execute>> = []
  await inBatches(which.ids, async (batch) => {
    found.push(...(await query.where('resolution.id', 'in', batch).execute()))
  })
  return found
}

/** How many who were outvoted gave their reasons, by resolution. */
export async function countReasons(db: Reader, resolutionIds: string[]): Promise<Map<string, number>> {
  const found = new Map<string, number>()
  await inBatches(resolutionIds, async (batch) => {
    const rows = await db
      .selectFrom('ballot')
      .innerJoin('resolution', 'resolution.id', 'ballot.resolutionId')
      .select(({fn}) => ['resolutionId', fn.countAll<number>().as('count')])
      .where('resolutionId', 'in', batch)
      .where(({or, and}) => or([and({carried: 1, choice: 'against'}), and({carried: 0, choice: 'for'})]))
      .where('reason', 'is not', null)
      .groupBy('resolutionId')
      .execute()
    for (const {resolutionId, count} of rows) found.set(resolutionId, Number(count))
  })
  return found
}
