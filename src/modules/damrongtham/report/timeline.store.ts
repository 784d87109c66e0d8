// Stores each matter's status timeline, so that the report for a past month reflects the status at that month's end.
import {isDeepStrictEqual} from 'node:util'
import {insertMany, type Reader, type RecordedEvent, readInBatches, type Tx} from '#core'
import {newId, type Problem} from '#lib'
import {addDays, type Day, endOfTime} from '#thai'
import {buildFieldError} from '#web/fields'
import {referralSubject} from '../link/link.ts'
import {excludeMistakenMattersCondition} from '../matter/matter.store.ts'
import type {MatterTable} from '../matter/tables.ts'
import {loadMatterAnswerHistory} from './answers.store.ts'
import {isPendingReportStatus} from './report.ts'
import {
  applyAnswerHistoryToTimeline,
  applyMatterToTimeline,
  findLastTimelineChangeDate,
  type MatterTimelineSpan,
  mergeEqualSpans,
} from './timeline.ts'

declare module '#core' {
  interface Database {
    matterStanding: TimelineRow
  }
}

/** A stored span of a matter's timeline. `toDay` is its inclusive end date. */
type TimelineRow = MatterTimelineSpan & {id: string; matterId: string; toDay: Day}

const selectSpans = (db: Reader, matterIds: readonly string[]) =>
  db
    .selectFrom('matterStanding')
    .select(['matterId', 'fromDay', 'topic', 'nature', 'progress', 'closedOn'])
    .where('matterId', 'in', matterIds)
    .orderBy('fromDay')

/**
 * Selects the matters whose timelines to update. A matter withdrawn as a mistake is skipped and keeps its timeline,
 * because the withdrawal is not a closing and can be undone.
 */
const selectMatters = (db: Reader, ids: readonly string[]) =>
  db
    .selectFrom('matter')
    .leftJoin('consumerDispute as dispute', 'dispute.id', 'matter.id')
    .select([
      'matter.id',
      'matter.topic',
      'matter.nature',
      'matter.state',
      'matter.closedOn',
      'dispute.id as disputeId',
    ])
    .select(({selectFrom}) =>
      selectFrom('link').select('link.id').whereRef('link.matterId', '=', 'matter.id').limit(1).as('linkId'),
    )
    .where('matter.id', 'in', ids)
    .where(excludeMistakenMattersCondition)

/**
 * Updates the status timelines of matters that have just changed. `day` is the date on which the change really
 * happened, which may be before it was entered. Returns whether any timeline changed.
 */
export async function updateMatterTimelines({db}: Tx, ids: string[], day: Day): Promise<boolean> {
  const spansByMatter = Map.groupBy(await readInBatches(ids, (some) => selectSpans(db, some)), ({matterId}) => matterId)
  const rows: TimelineRow[] = []
  for (const matter of await readInBatches(ids, (some) => selectMatters(db, some))) {
    const stored = (spansByMatter.get(matter.id) ?? []).map(({matterId: _, ...span}) => span)
    const changed = applyMatterToTimeline(stored, matter, day)
    const hasAnswerHistory = (matter.linkId ?? matter.disputeId) !== null && matter.state !== 'handed-over'
    const spans = mergeEqualSpans(
      hasAnswerHistory ? applyAnswerHistoryToTimeline(changed, await loadMatterAnswerHistory(db, matter.id)) : changed,
    )
    if (isDeepStrictEqual(spans, stored)) continue
    if (stored.length > 0) await db.deleteFrom('matterStanding').where('matterId', '=', matter.id).execute()
    for (const [index, span] of spans.entries()) {
      const next = spans[index + 1]
      rows.push({id: newId(), matterId: matter.id, ...span, toDay: next ? addDays(next.fromDay, -1) : endOfTime})
    }
  }
  await insertMany(db, 'matterStanding', rows)
  return rows.length > 0
}

/**
 * Applies a corrected topic or type of work to the timeline retroactively, for the whole period that had the wrong
 * value.
 */
export async function backdateMatterClassification(tx: Tx, id: string): Promise<void> {
  const spans = await selectSpans(tx.db, [id]).execute()
  await updateMatterTimelines(
    tx,
    [id],
    findLastTimelineChangeDate(spans, ({topic, nature}) => `${nature} ${topic}`),
  )
}

/**
 * Updates the timelines after events on matters, referrals or consumer disputes. A dispute has the same ID as its
 * matter.
 */
export async function syncTimelinesWithEvents(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  const linkIds = events.flatMap(({subject, subjectId}) => (subject === referralSubject ? subjectId : []))
  const matterIds = events.flatMap(({subject, subjectId}) => (subject === referralSubject ? [] : subjectId))
  const links = await readInBatches(linkIds, (ids) =>
    tx.db.selectFrom('link').select('matterId').where('id', 'in', ids),
  )
  await updateMatterTimelines(tx, [...new Set([...matterIds, ...links.map(({matterId}) => matterId)])], tx.today)
}

/**
 * Validates the date that a user entered for an action on a matter, such as reopening it. The date must not be in the
 * future, or before the matter last entered or left the centre's workload.
 */
export async function validateMatterActionDate(
  {db, today}: {db: Reader; today: Day},
  {id, receivedOn}: Pick<MatterTable, 'id' | 'receivedOn'>,
  field: string,
  day: Day | null | undefined,
): Promise<Problem[]> {
  if (!day || day === today) return []
  if (day > today) return [buildFieldError(field, 'counter.notAfter', {day: today})]
  const spans = await selectSpans(db, [id]).execute()
  const movedOn = findLastTimelineChangeDate(
    spans,
    ({progress, closedOn}) => isPendingReportStatus(progress) || closedOn,
  )
  const returns = await db.selectFrom('handover').select('cameOn').where('matterId', '=', id).execute()
  const earliest = [receivedOn, movedOn, ...returns.flatMap(({cameOn}) => cameOn ?? [])].sort().at(-1) ?? receivedOn
  return day < earliest ? [buildFieldError(field, 'counter.notBefore', {day: earliest})] : []
}
