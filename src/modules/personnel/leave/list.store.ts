// Reads the list of leave, and finds the leave whose row in it may have changed.
import {sql} from 'kysely'
import {type Ability, can, inBatches, preventIndexUse, type Reader, readInBatches, visible} from '#core'
import {pluckIds} from '#lib'
import {listChangedRecords} from '#services/api'
import {holidayCalendar} from '#services/settings'
import {bangkokDay, buddhistEraYearOffset, type Day, isDay} from '#thai'
import {listUnitAndSubunitIds} from '../official/list/list.ts'
import {matchesCurrentOfficialText} from '../official/search/index.ts'
import {unitOnDaySql} from '../official/unit-on-day.store.ts'
import type {UnitSpan} from '../unit/unit-directory.ts'
import {unitDirectory} from '../unit/unit-directory.ts'
import {countLeaveDaysIfKnown, type LeaveDateRange, leaveSpansOverlap, withLeaveInterruptions} from './days.ts'
import {listActiveLeave} from './leave.store.ts'
import type {LeaveKind, LeaveState} from './leave.ts'
import type {LeaveTable} from './tables.ts'

export type LeaveFilter = {
  official?: string | undefined
  unitIds?: string[] | undefined
  kind?: LeaveKind | undefined
  state?: LeaveState | undefined
  from?: Day | undefined
  to?: Day | undefined
  beginsIn?: LeaveDateRange | undefined
  /** The units in which the official served on the first day. `unitIds` are today's. */
  takenIn?: UnitSpan[] | undefined
  name?: string | undefined
}

const takenInUnit = unitOnDaySql(sql.ref('officialLeave.fromDay'))

const wasTakenIn = ({from, ids}: UnitSpan, next: UnitSpan | undefined) =>
  sql<boolean>`(${sql.ref('officialLeave.fromDay')} >= ${from}
    ${next ? sql`and ${sql.ref('officialLeave.fromDay')} < ${next.from}` : sql``}
    and ${takenInUnit} in (${sql.join([...ids])}))`

const spanColumns = ['officialLeave.id', 'officialId', 'fromDay', 'toDay', 'startsAtNoon', 'endsAtNoon'] as const

/**
 * Selects the readable leave that passes a filter. Only `official` may use an index. With any other, the database would
 * sort all matching rows for each page, instead of reading on from the last id.
 */
const selectLeave = (
  db: Reader,
  ability: Ability,
  {official, unitIds, kind, state, from, to, beginsIn, takenIn, name}: LeaveFilter,
) =>
  db
    .selectFrom('officialLeave')
    .innerJoin('official', 'official.id', 'officialLeave.officialId')
    .select([...spanColumns, 'officialLeave.version', 'unitId', 'kind', 'state'])
    .select(['askedOn', 'decidedOn', 'cancelFrom', 'cancelFromNoon'])
    .$if(official !== undefined, (all) => all.where('officialId', '=', official ?? ''))
    .where((where) =>
      preventIndexUse(
        where.and([
          visible(ability, 'read', 'OfficialLeave', 'official'),
          ...(unitIds ? [where('unitId', 'in', unitIds)] : []),
          ...(kind ? [where('kind', '=', kind)] : []),
          ...(state ? [where('state', '=', state)] : []),
          ...(from ? [where('toDay', '>=', from)] : []),
          ...(to ? [where('fromDay', '<=', to)] : []),
          ...(beginsIn ? [where.between('fromDay', beginsIn.from, beginsIn.to)] : []),
          ...(takenIn ? [where.or(takenIn.map((span, at) => wasTakenIn(span, takenIn[at + 1])))] : []),
          ...(name ? [matchesCurrentOfficialText(name)] : []),
        ]),
      ),
    )

export type ListedLeave = Awaited<ReturnType<typeof listLeave>>[number]

const selectLeavePage = (db: Reader, ability: Ability, filter: LeaveFilter, after?: string, limit?: number) =>
  selectLeave(db, ability, filter)
    .$if(after !== undefined, (all) => all.where('officialLeave.id', '<', after ?? ''))
    .orderBy('officialLeave.id', 'desc')
    .$if(limit !== undefined, (all) => all.limit(sql.lit(limit ?? 0)))

/** Lists leave, the latest recorded first. `after` is the id of the last row of the page before. */
export const listLeave = (db: Reader, ability: Ability, filter: LeaveFilter, after?: string, limit?: number) =>
  selectLeavePage(db, ability, filter, after, limit).execute()

/** Lists leave as `listLeave` does, with the official's name and the unit of the first day. */
export const listLeaveWithPeople = (
  db: Reader,
  ability: Ability,
  filter: LeaveFilter,
  after?: string,
  limit?: number,
) =>
  selectLeavePage(db, ability, filter, after, limit)
    .select(['title', 'firstName', 'surname', 'personnelType', takenInUnit.as('takenInUnitId')])
    .execute()

/** Loads the holidays and the leave that interrupts these rows, and returns the function that counts the days of each. */
export async function loadLeaveDayCounter(db: Reader, rows: readonly ListedLeave[]) {
  const calendar = await holidayCalendar(db)
  const vacations = rows.filter((row) => row.kind === 'vacation')
  const days = vacations.flatMap(({fromDay, toDay}) => [fromDay, toDay]).sort()
  const period = {from: days[0] ?? '', to: days.at(-1) ?? ''}
  const byOfficial = new Map<string, LeaveTable[]>()
  await inBatches([...new Set(vacations.map(({officialId}) => officialId))], async (ids) => {
    for (const row of await listActiveLeave(db, ids, period)) byOfficial.getOrInsert(row.officialId, []).push(row)
  })
  return (row: ListedLeave) =>
    countLeaveDaysIfKnown(withLeaveInterruptions(row, byOfficial.get(row.officialId) ?? []), calendar)
}

export const listLeaveByIds = (db: Reader, ability: Ability, filter: LeaveFilter, ids: string[]) =>
  readInBatches(ids, (batch) =>
    selectLeave(db, ability, filter).where('officialLeave.id', 'in', batch).orderBy('officialLeave.id'),
  )

type ChangeEvent = Awaited<ReturnType<typeof listChangedRecords>>[number]
type LeaveKey = {id: string; officialId: string}

/** Lists the ids of the changed and deleted leave that the reader may read, or once could. */
export async function listChangedLeaveIds(db: Reader, ability: Ability, since: string): Promise<string[]> {
  const events = await listChangedRecords(db, ['OfficialLeave', 'Official', 'Unit', 'Holiday'], since)
  const eventsOf = (name: string) => events.filter(({subject}) => subject === name)
  const leave = db.selectFrom('officialLeave').select(['id', 'officialId'])
  const movedIds = await listMovedOfficialIds(db, eventsOf('Official'), eventsOf('Unit'))
  const changed = [
    ...(await listLeaveAndInterruptedVacations(db, eventsOf('OfficialLeave'))),
    ...(await readInBatches(movedIds, (batch) => leave.where('officialId', 'in', batch))),
  ]
  // The event of a holiday has its date as the id, and the event of a whole table has its year.
  for (const id of new Set(pluckIds(eventsOf('Holiday')))) {
    const year = Number(id) - buddhistEraYearOffset
    const [from, to] = isDay(id) ? [id, id] : [`${year}-01-01`, `${year}-12-31`]
    for (const row of await leave.where('toDay', '>=', from).where('fromDay', '<=', to).execute()) changed.push(row)
  }
  return filterOnceReadable(db, ability, changed)
}

/** Lists the officials who may have come to another unit, whose leave has then moved with them. */
async function listMovedOfficialIds(db: Reader, ofOfficials: ChangeEvent[], ofUnits: ChangeEvent[]) {
  const directory = await unitDirectory(db)
  const unitIds = ofUnits.flatMap(({id, type}) =>
    type.startsWith('personnel.unit.') ? listUnitAndSubunitIds(directory, id) : [],
  )
  const staff = await readInBatches(new Set(unitIds), (batch) =>
    db.selectFrom('official').select('id').where('unitId', 'in', batch),
  )
  // A salary round changes every file. Leaving out those who have had only one unit keeps most leave out of the changes.
  const inSeveralUnits = await readInBatches(new Set(pluckIds(ofOfficials)), (batch) =>
    db
      .selectFrom('officialPosting')
      .select('officialId as id')
      .where('officialId', 'in', batch)
      .groupBy('officialId')
      .having(({fn}) => fn.count('unitId').distinct(), '>', 1),
  )
  const merged = ofOfficials.filter(({type}) => type === 'personnel.official.merged')
  return new Set(pluckIds([...staff, ...inSeveralUnits, ...merged]))
}

/** The events after which a leave may no longer have the dates that it had. */
const redatingEvents = ['personnel.leave.corrected', 'personnel.leave.shortened', 'personnel.leave.removed']

/** Lists the leave of these events, and the vacations whose days it may have interrupted or given back. */
async function listLeaveAndInterruptedVacations(db: Reader, events: ChangeEvent[]): Promise<LeaveKey[]> {
  const leave = db.selectFrom('officialLeave').select([...spanColumns, 'kind'])
  const stored = await readInBatches(new Set(pluckIds(events)), (batch) => leave.where('id', 'in', batch))
  const removed = await listRemovedLeave(db, pluckIds(events.filter(({type}) => type === 'personnel.leave.removed')))
  const redated = new Set(pluckIds(events.filter(({type}) => redatingEvents.includes(type))))
  const withNewDates = new Set(
    [...stored, ...removed].flatMap(({id, officialId}) => (redated.has(id) ? officialId : [])),
  )
  const others = Map.groupBy(
    stored.filter(({kind}) => kind !== 'vacation'),
    ({officialId}) => officialId,
  )
  const vacations = await readInBatches(withNewDates.union(others), (batch) =>
    leave.where('officialId', 'in', batch).where('kind', '=', 'vacation'),
  )
  const interrupted = vacations.filter(
    (vacation) =>
      withNewDates.has(vacation.officialId) ||
      others.get(vacation.officialId)?.some((other) => leaveSpansOverlap(other, vacation)),
  )
  return [...stored, ...removed, ...interrupted]
}

/** Finds the official of each deleted leave, by the second event that `removeLeave` records. */
const listRemovedLeave = (db: Reader, ids: string[]) =>
  readInBatches(ids, (batch) =>
    db
      .selectFrom('event as removal')
      .innerJoin('event as recount', (join) =>
        join
          .on('recount.type', '=', 'personnel.leave.recounted')
          .onRef('recount.at', '=', 'removal.at')
          .onRef('recount.unitId', '=', 'removal.unitId'),
      )
      .select(['removal.subjectId as id', 'recount.subjectId as officialId'])
      .where('removal.subject', '=', 'OfficialLeave')
      .where('removal.subjectId', 'in', batch)
      .where('removal.type', '=', 'personnel.leave.removed'),
  )

/**
 * Keeps the ids of the leave that the reader may read, or could read while its official served in the reader's units.
 * Leave that was recorded after the official had moved on is left out.
 */
async function filterOnceReadable(db: Reader, ability: Ability, changed: LeaveKey[]): Promise<string[]> {
  const mayRead = ({id, unitId}: {id: string; unitId: string | null}) =>
    can(ability, 'read', 'OfficialLeave', {id, unitId})
  const officialIds = new Set(changed.map(({officialId}) => officialId))
  const officials = db.selectFrom('official').select(['id', 'unitId'])
  const files = await readInBatches(officialIds, (batch) => officials.where('id', 'in', batch))
  const readable = new Set(pluckIds(files.filter(mayRead)))
  const postings = db.selectFrom('officialPosting').select(['officialId as id', 'unitId', 'validFrom', 'recordedAt'])
  const elsewhere = await readInBatches(officialIds.difference(readable), (batch) =>
    postings.where('officialId', 'in', batch).where('pending', '=', 0),
  )
  const formerPosts = Map.groupBy(elsewhere.filter(mayRead), ({id}) => id)
  // A voided file has no postings any more, so only the events tell where its deleted leave was.
  const voided = officialIds.difference(new Set(pluckIds(files)))
  const doubtful = new Map(
    changed.flatMap(({id, officialId}) =>
      formerPosts.has(officialId) || voided.has(officialId) ? [[id, officialId]] : [],
    ),
  )
  const events = await readInBatches(doubtful.keys(), (batch) =>
    db
      .selectFrom('event')
      .select(['subjectId as id', 'unitId', 'at'])
      .where('subject', '=', 'OfficialLeave')
      .where('subjectId', 'in', batch),
  )
  const onceReadable = events.filter(({id, unitId, at}) => {
    const officialId = doubtful.get(id) ?? ''
    const cameLater = formerPosts
      .get(officialId)
      ?.some(({validFrom, recordedAt}) => recordedAt > at || (validFrom ?? '') > bangkokDay(at))
    return cameLater || mayRead({id: officialId, unitId})
  })
  return pluckIds([...changed.filter(({officialId}) => readable.has(officialId)), ...onceReadable])
}
