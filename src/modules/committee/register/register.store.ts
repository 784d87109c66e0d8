import {sql} from 'kysely'
import {
  type Ability,
  columnMatchesSearch,
  forceJoinOrder,
  lockRow,
  type Reader,
  readInBatches,
  visible,
  type Writer,
} from '#core'
import {tasksReadableCondition} from '../resolution/resolution.store.ts'
import {findCandidateResolutionDates} from './search.store.ts'

/** The number of resolutions on a page. One more is read to find out whether there is another page. */
const resolutionsPageSize = 50

/**
 * The filters of the resolution list, all optional. `kind` is the type of the agenda item, and `secrecy` is its
 * secrecy level. `day` and `id` are the paging cursor: the date and ID of the last resolution on the previous page.
 */
export type ResolutionFilter = {committeeId?: string; kind?: string; secrecy?: string; day?: string; id?: string}

/** A resolution query. `parts` holds the search terms, and `days` limits the search to resolutions of those dates. */
type ResolutionQuery = ResolutionFilter & {parts?: readonly string[]; days?: string[]; limit?: number}

/**
 * Builds a case-insensitive text match. Both sides are lower-cased, because one of the two supported databases is
 * case-sensitive.
 */
const containsIgnoringCase = (column: string, part: string) =>
  columnMatchesSearch(sql`lower(${sql.ref(column)})`, part.toLowerCase())

function selectResolutions(db: Reader, ability: Ability, question: ResolutionQuery) {
  const {committeeId, kind, secrecy, day, id, parts = [], days, limit = resolutionsPageSize + 1} = question
  let query = forceJoinOrder(db, db.selectFrom('resolution'))
    .innerJoin('agendaItem', 'agendaItem.id', 'resolution.itemId')
    .innerJoin('meeting', 'meeting.id', 'resolution.meetingId')
    .innerJoin('committee', 'committee.id', 'resolution.committeeId')
    .select(['resolution.id', 'resolution.itemId', 'resolution.meetingId', 'resolution.text', 'resolution.carried'])
    .select(['resolution.instead', 'resolution.way', 'resolution.resolvedOn', 'resolution.committeeId'])
    .select(['resolution.votesFor', 'resolution.votesAgainst', 'resolution.abstained'])
    .select(['agendaItem.title', 'agendaItem.kind', 'meeting.number', 'meeting.year'])
    .select(['agendaItem.secrecy', 'committee.name as committeeName', 'committee.kind as committeeKind'])
    .where(visible(ability, 'read', 'Resolution', 'resolution'))
  if (committeeId !== undefined) query = query.where('resolution.committeeId', '=', committeeId)
  if (kind !== undefined) query = query.where('agendaItem.kind', '=', kind)
  if (secrecy !== undefined) query = query.where('agendaItem.secrecy', '=', secrecy)
  if (days !== undefined) query = query.where('resolution.resolvedOn', 'in', days)
  for (const part of parts)
    query = query.where((where) =>
      where.or([
        containsIgnoringCase('resolution.text', part),
        containsIgnoringCase('resolution.instead', part),
        containsIgnoringCase('agendaItem.title', part),
        // Only a user who may edit the resolution may search by the people it concerns, unless the item's table names them.
        where.and([
          where.or([
            visible(ability, 'edit', 'Resolution', 'resolution'),
            where.and([
              visible(ability, 'read', 'AgendaItem', 'agendaItem'),
              containsIgnoringCase('agendaItem.annex', part),
            ]),
          ]),
          where.exists(
            where
              .selectFrom('itemParty')
              .select('itemParty.id')
              .whereRef('itemParty.itemId', '=', 'resolution.itemId')
              .where(containsIgnoringCase('itemParty.name', part)),
          ),
        ]),
      ]),
    )
  if (day !== undefined && id !== undefined)
    query = query
      .where('resolution.resolvedOn', '<=', day)
      .where((where) => where.or([where('resolution.resolvedOn', '<', day), where('resolution.id', '<', id)]))
  return query.orderBy('resolution.resolvedOn', 'desc').orderBy('resolution.id', 'desc').limit(sql.lit(limit)).execute()
}

/**
 * A text search reads resolutions in batches of meeting dates, latest first, and these are the batch sizes. A small
 * first batch is usually enough: a common word fills a result page from the latest few dates, and a rare word occurs on
 * few dates anyway.
 */
const dateBatchSizes = [32, 256, 2048]

/** Lists the resolutions that contain all words of any one reading of a search, the latest first. */
export async function visibleResolutions(
  db: Reader,
  ability: Ability,
  {readings, ...filter}: ResolutionFilter & {readings: readonly string[][]; limit: number},
): Promise<ResolutionRow[]> {
  if (readings.some((words) => words.length === 0)) return selectResolutions(db, ability, filter)
  const found = await Promise.all(readings.map((words) => searchResolutionsByKeywords(db, ability, words, filter)))
  return [...new Map(found.flat().map((row) => [row.resolvedOn + row.id, row]))]
    .sort(([a], [b]) => (a < b ? 1 : -1))
    .slice(0, filter.limit)
    .map(([, row]) => row)
}

/** Lists the resolutions that contain all the given search terms, latest first. `from` is the earliest date. */
export async function searchResolutionsByKeywords(
  db: Reader,
  ability: Ability,
  parts: readonly string[],
  {from = '', limit = resolutionsPageSize + 1, ...filter}: ResolutionFilter & {from?: string; limit?: number},
): Promise<ResolutionRow[]> {
  const days = (await findCandidateResolutionDates(db, parts[0] ?? '', filter.day ?? null)).filter((day) => day >= from)
  const found: ResolutionRow[] = []
  for (let at = 0, lot = 0; at < days.length && found.length < limit; lot++) {
    const size = dateBatchSizes[lot] ?? 2048
    const some = days.slice(at, at + size)
    found.push(...(await selectResolutions(db, ability, {...filter, parts, days: some, limit})))
    at += size
  }
  return found.slice(0, limit)
}

export type ResolutionRow = Awaited<ReturnType<typeof selectResolutions>>[number]

const selectVisibleTasks = (db: Reader, ability: Ability) =>
  db
    .selectFrom('resolutionTask')
    .innerJoin('resolution', 'resolution.id', 'resolutionTask.resolutionId')
    .innerJoin('agendaItem', 'agendaItem.id', 'resolutionTask.itemId')
    .innerJoin('committee', 'committee.id', 'resolutionTask.committeeId')
    .selectAll('resolutionTask')
    .select(['agendaItem.title', 'agendaItem.meetingId', 'resolution.resolvedOn', 'committee.name as committeeName'])
    .select(['agendaItem.secrecy', 'committee.kind as committeeKind'])
    .where(tasksReadableCondition(ability))

/** Lists tasks by due date, with tasks that have no due date last. */
export const listVisibleResolutionTasks = (db: Reader, ability: Ability, which: 'open' | 'done' | 'all') =>
  selectVisibleTasks(db, ability)
    .$if(which !== 'all', (query) => query.where('resolutionTask.doneOn', which === 'open' ? 'is' : 'is not', null))
    .orderBy(sql`case when resolution_task.due_on is null then 1 else 0 end`)
    .orderBy('resolutionTask.dueOn')
    .orderBy('resolutionTask.id')
    .execute()

export type ResolutionTaskRow = Awaited<ReturnType<typeof listVisibleResolutionTasks>>[number]

export const findVisibleResolutionTask = (db: Reader, ability: Ability, id: string) =>
  selectVisibleTasks(db, ability).where('resolutionTask.id', '=', id).executeTakeFirst()

export const listVisibleTasksByIds = (db: Reader, ability: Ability, ids: readonly string[]) =>
  readInBatches(ids, (some) => selectVisibleTasks(db, ability).where('resolutionTask.id', 'in', some))

export const listTasksOfSameResolutions = (db: Reader, tasks: readonly {resolutionId: string}[]) =>
  readInBatches(new Set(tasks.map(({resolutionId}) => resolutionId)), (some) =>
    db.selectFrom('resolutionTask').selectAll().where('resolutionId', 'in', some),
  )

export const lockResolutionTasks = (db: Writer, ids: readonly string[]) =>
  readInBatches(ids, (some) => lockRow(db, db.selectFrom('resolutionTask').select('id').where('id', 'in', some)))
