import {sql} from 'kysely'
import {
  type Ability,
  type Action,
  cached,
  cachedQuery,
  canAccessAllMatchingRows,
  entity,
  inBatches,
  insertMany,
  preventIndexUse,
  type Reader,
  readInBatches,
  searchKeyMatchesWords,
  visible,
  type Writer,
  yieldToEventLoop,
} from '#core'
import {newId} from '#lib'
import {bangkokDay, type Day} from '#thai'
import {leftServiceStatus} from '../official/official-status.ts'
import {inServiceCondition} from '../official/staff.store.ts'
import {deriveUnitHeadTitle} from './head-title.ts'
import {
  isPositionHeldOn,
  listPositionHoldings,
  type PositionHoldingPeriod,
  type PostingRow,
  type StatusRow,
  startHoldingsAtEntry,
} from './occupancy.ts'
import {pickPositionColumns, positionPath} from './position.ts'
import {createPositionResolver} from './position-link.store.ts'
import {listPositionNumberSpellings, type PositionReference} from './position-link.ts'
import type {PositionStateTable, PositionTable} from './tables.ts'

/** The entity for numbered positions. Anyone who may read a position may also read its audit events. */
export const positions = entity('position', {
  subject: 'Position',
  event: 'personnel.position',
  own: ['version'],
  name: async (db, ids) => {
    const rows = await db.selectFrom('position').select(['id', 'number', 'title']).where('id', 'in', ids).execute()
    return new Map(rows.map(({id, number, title}) => [id, `${number} ${title}`]))
  },
  page: {label: 'position.record', table: 'position', href: positionPath},
  as: {kind: 'personnelType', number: 'positionNumber', title: 'positionTitle', unitId: 'unitId'},
  unlogged: ['numberKey', 'sortKey', 'searchText', 'changedAt'],
})

const states = (db: Reader, positionId: string) =>
  db
    .selectFrom('positionState')
    .selectAll()
    .where('positionId', '=', positionId)
    .where('supersededAt', 'is', null)
    .orderBy('validFrom', 'desc')
    .orderBy('id', 'desc')

/** Lists the dated versions in a position's history, newest first, excluding versions that a correction replaced. */
export const listPositionHistoryRows = (db: Reader, positionId: string): Promise<PositionStateTable[]> =>
  states(db, positionId).execute()

export const loadLatestPositionState = (db: Reader, positionId: string): Promise<PositionStateTable> =>
  states(db, positionId).limit(sql.lit(1)).executeTakeFirstOrThrow()

type Recorded = {from: Day | null; reason: string | null; now: string; by: string}

type Post = Omit<PositionTable, 'version'>

const stateRow = (row: Post, {from, reason, now, by}: Recorded): PositionStateTable => ({
  id: newId(),
  positionId: row.id,
  validFrom: from,
  ...pickPositionColumns(row),
  abolished: row.abolishedOn === null ? 0 : 1,
  reason,
  recordedAt: now,
  recordedByName: by,
  supersededAt: null,
})

/**
 * Writes the first history row of each new position, and links the position to officials whose personnel files already
 * have its number.
 */
export async function insertInitialPositionStates(
  db: Writer,
  rows: readonly Post[],
  recorded: Recorded,
): Promise<void> {
  await insertMany(
    db,
    'positionState',
    rows.map((row) => stateRow(row, recorded)),
  )
  await linkPositionHolders(
    db,
    rows.map(({number}) => number),
  )
}

export const supersedePositionState = (db: Writer, id: string, now: string) =>
  db.updateTable('positionState').set({supersededAt: now}).where('id', '=', id).execute()

/**
 * Adds a dated row to a position's history. If `recorded.replaces` names an existing row, that row is marked as
 * superseded.
 */
export async function insertPositionState(db: Writer, row: Post, recorded: Recorded & {replaces: string | null}) {
  const {replaces, now} = recorded
  if (replaces) await supersedePositionState(db, replaces, now)
  await db.insertInto('positionState').values(stateRow(row, recorded)).execute()
}

/**
 * Links officials to newly registered positions, if their postings already state one of these position numbers. Nothing
 * else in the postings is changed.
 */
export async function linkPositionHolders(db: Writer, numbers: string[]): Promise<void> {
  const officials = await readInBatches(new Set(numbers.flatMap(listPositionNumberSpellings)), (batch) =>
    db
      .selectFrom('official')
      .select(['id', 'personnelType', 'positionNumber', 'positionTitle', 'unitId', 'status'])
      .where('positionNumber', 'in', batch)
      .where('positionId', 'is', null),
  )
  const postOf = await createPositionResolver(db, officials)
  for (const official of officials) await link(db, official, postOf)
}

/**
 * Lists the position numbers that were stored with a comma, such as '9,001', in the position register or in personnel
 * files.
 */
export async function listPositionNumbersWithCommas(db: Reader): Promise<string[]> {
  const posts = await db.selectFrom('position').select('number').where('number', 'like', '%,%').execute()
  const holders = await db
    .selectFrom('official')
    .select('positionNumber as number')
    .where('positionNumber', 'like', '%,%')
    .execute()
  return [...posts, ...holders].flatMap(({number}) => number ?? [])
}

/**
 * Links an official to the position that their number refers to, together with any of their unlinked postings that
 * refer to the same position.
 */
async function link(
  db: Writer,
  official: PositionReference & {id: string},
  postOf: (one: PositionReference) => string | null,
): Promise<void> {
  const positionId = postOf(official)
  if (positionId === null) return
  await db.updateTable('official').set({positionId}).where('id', '=', official.id).execute()
  const postings = await db
    .selectFrom('officialPosting')
    .select(['id', 'positionNumber', 'positionTitle', 'unitId'])
    .where('officialId', '=', official.id)
    .where('positionId', 'is', null)
    .execute()
  const ids = postings.filter((posting) => postOf({...official, ...posting}) === positionId).map(({id}) => id)
  if (ids.length > 0) await db.updateTable('officialPosting').set({positionId}).where('id', 'in', ids).execute()
}

const everPosted = cachedQuery((db: Reader, {ids}: {ids: readonly string[]}) =>
  db.selectFrom('officialPosting').select('officialId').where('positionId', 'in', ids),
)

const postingRows = cachedQuery((db: Reader, {ids}: {ids: readonly string[]}) =>
  db
    .selectFrom('officialPosting')
    .innerJoin('official', 'official.id', 'officialPosting.officialId')
    .select(['officialPosting.id', 'officialId', 'validFrom', 'officialPosting.positionId', 'enteredOn', 'createdAt'])
    .select('retiresOn')
    .where('officialId', 'in', ids)
    .where('supersededAt', 'is', null),
)

const statusRows = cachedQuery((db: Reader, {ids}: {ids: readonly string[]}) =>
  db
    .selectFrom('officialStatus')
    .select(['id', 'officialId', 'validFrom', 'status'])
    .where('officialId', 'in', ids)
    .where('supersededAt', 'is', null),
)

type HolderHistory = {
  officialId: string
  postings: PostingRow[]
  statuses: StatusRow[]
  /** The day of entry, if the file was opened before it. */
  entersOn: Day | null
  retiresOn: Day | null
}

/** Loads the postings and statuses of all who were ever posted to these posts, and of the officials in `moreIds`. */
export async function loadHolderHistories(db: Reader, ids: readonly string[], moreIds: readonly string[] = []) {
  const posted = await readInBatches(ids, (batch) => ({execute: async () => [...(await everPosted(db, {ids: batch}))]}))
  const officials = new Set([...moreIds, ...posted.map(({officialId}) => officialId)])
  const found: HolderHistory[] = []
  await inBatches([...officials], async (batch) => {
    if (found.length > 0) await yieldToEventLoop()
    const [postings, statuses] = await Promise.all([postingRows(db, {ids: batch}), statusRows(db, {ids: batch})])
    const stated = Map.groupBy(statuses, ({officialId}) => officialId)
    for (const [officialId, own] of Map.groupBy(postings, ({officialId}) => officialId)) {
      const {enteredOn, createdAt, retiresOn} = own[0]!
      const entersOn = enteredOn > bangkokDay(createdAt) ? enteredOn : null
      found.push({officialId, postings: own, statuses: stated.get(officialId) ?? [], entersOn, retiresOn})
    }
  })
  return found
}

export function listHoldingsOfHistory({officialId, postings, statuses, entersOn}: HolderHistory) {
  const holdings = listPositionHoldings(officialId, postings, statuses)
  return entersOn ? startHoldingsAtEntry(holdings, entersOn) : holdings
}

/** Groups the holdings of the wanted posts by post, earliest first. */
export function groupHoldingsByPosition<H extends PositionHoldingPeriod>(holdings: H[], ids: readonly string[]) {
  const wanted = new Set(ids)
  const ofWanted = holdings.filter(({positionId}) => wanted.has(positionId))
  return Map.groupBy(
    ofWanted.sort((a, b) => (a.from ?? '').localeCompare(b.from ?? '')),
    ({positionId}) => positionId,
  )
}

/** The past, present and future holders of each of these posts according to the personnel files, earliest first. */
export const loadPositionHoldings = async (db: Reader, ids: string[]): Promise<Map<string, PositionHoldingPeriod[]>> =>
  groupHoldingsByPosition((await loadHolderHistories(db, ids)).flatMap(listHoldingsOfHistory), ids)

const holderRows = cached((db, ids: string[], today: Day) =>
  readInBatches(ids, (batch) =>
    db
      .selectFrom('official')
      .select(['id', 'positionId', 'unitId', 'title', 'firstName', 'surname', 'positionLevel'])
      .where('positionId', 'in', batch)
      .where(inServiceCondition(today))
      .orderBy('sortKey'),
  ),
)

/**
 * Loads the current holders of these positions, by position id. `official` is null if the user may not see that holder.
 */
export async function loadCurrentPositionHolders(db: Reader, ability: Ability, ids: string[], today: Day) {
  return Map.groupBy(
    (await holderRows(db, ids, today)).map(({positionId, unitId, ...official}) => ({
      id: official.id,
      positionId,
      unitId,
      official: canAccessAllMatchingRows(ability, 'read', 'Official', {id: official.id, unitId}) ? official : null,
    })),
    ({positionId}) => positionId ?? '',
  )
}

/** Those of these officials that the reader may read, with their names. */
export async function loadVisibleOfficialNames(db: Reader, ability: Ability, ids: string[]) {
  const rows = await readInBatches(ids, (batch) =>
    db
      .selectFrom('official')
      .select(['id', 'title', 'firstName', 'surname', 'positionLevel'])
      .where('id', 'in', batch)
      .where(preventIndexUse(visible(ability, 'read', 'Official', 'official'))),
  )
  return new Map(rows.map((row) => [row.id, row]))
}

/**
 * A position with its holder on a date, for modules whose records belong to a position rather than a person. `heads`
 * means that the holder heads the unit, so anyone acting for that head also acts in this position.
 */
export type PositionWithHolderOnDate = {title: string; unitId: string; heads: boolean; officialId: string | null}

const directing = ['บริหาร', 'อำนวยการ']

const postRows = cachedQuery((db: Reader, {ids}: {ids: readonly string[]}) =>
  db.selectFrom('position').select(['id', 'title', 'unitId', 'positionType']).where('id', 'in', ids),
)

/** Loads these positions with their holders on a date. `officialId` is null for a position that was vacant. */
export async function loadPositionHoldersOnDate(
  db: Reader,
  ids: readonly string[],
  day: Day,
): Promise<Map<string, PositionWithHolderOnDate>> {
  const found = new Map<string, PositionWithHolderOnDate>()
  if (ids.length === 0) return found
  const holdings = await loadPositionHoldings(db, [...ids])
  await inBatches([...ids], async (batch) => {
    const rows = await postRows(db, {ids: batch})
    for (const {id, title, unitId, positionType} of rows) {
      const holder = holdings.get(id)?.findLast((each) => isPositionHeldOn(each, day))
      const heads = directing.includes(positionType ?? '')
      found.set(id, {title, unitId, heads, officialId: holder?.officialId ?? null})
    }
  })
  return found
}

const selectPermittedPositions = (db: Reader, ability: Ability, action: Action<'Position'>) =>
  db
    .selectFrom('position')
    .innerJoin('unit', 'unit.id', 'position.unitId')
    .select(['position.id', 'position.number', 'position.title', 'unit.name as unitName'])
    .where('position.abolishedOn', 'is', null)
    .where(visible(ability, action, 'Position', 'position'))

/**
 * Searches positions by part of their title or number. Returns only those that are not abolished and on which the user
 * may perform `action`.
 */
export const searchPermittedPositions = (
  db: Reader,
  ability: Ability,
  action: Action<'Position'>,
  text: string,
  limit: number,
) =>
  selectPermittedPositions(db, ability, action)
    .where(searchKeyMatchesWords('position.searchText', text))
    .orderBy('position.sortKey')
    .orderBy('position.id')
    .limit(sql.lit(limit))
    .execute()

/** Finds a position by id, if it is not abolished and the user may perform `action` on it. */
export const findPermittedPosition = (db: Reader, ability: Ability, action: Action<'Position'>, id: string) =>
  selectPermittedPositions(db, ability, action).where('position.id', '=', id).executeTakeFirst()

/**
 * Finds the title of a unit's head from the position register, or else from the personnel files of the unit's staff.
 */
export async function loadUnitHeadTitle(db: Reader, unitId: string, unitName: string): Promise<string | null> {
  const posts = await db
    .selectFrom('position')
    .select(['title', 'positionType', 'levelLow as positionLevel'])
    .distinct()
    .where('unitId', '=', unitId)
    .where('abolishedOn', 'is', null)
    .orderBy('title')
    .execute()
  const registered = posts.length > 0 ? deriveUnitHeadTitle(unitName, posts) : null
  if (registered !== null) return registered
  const staff = await db
    .selectFrom('official')
    .select(['positionTitle', 'positionType', 'positionLevel'])
    .distinct()
    .where('unitId', '=', unitId)
    .where('status', '<>', leftServiceStatus)
    .orderBy('positionTitle')
    .execute()
  return deriveUnitHeadTitle(
    unitName,
    staff.map(({positionTitle, ...rank}) => ({title: positionTitle ?? '', ...rank})),
  )
}
