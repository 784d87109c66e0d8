// Loads officials with all the records from which their leave balances are calculated.

import {type Ability, cachedQuery, inBatches, lockRow, type Reader, type Tx, visible} from '#core'
import {type Day, endOfTime, fullName} from '#thai'
import {leftServiceStatus, servingElsewhereStatus} from '../official/official-status.ts'
import {matchesCurrentOfficialText} from '../official/search/index.ts'
import {mayHaveServedCondition, type StaffPeriod} from '../official/staff.store.ts'
import {listServiceBreaks} from '../official/tenure/index.ts'
import {loadUnitDirectoryOnDate} from '../unit/unit-directory.ts'
import {type LeaveDateRange, withLeaveInterruptions} from './days.ts'
import {parseLeaveStatementAuthorIds} from './half-year.store.ts'
import {listActiveLeave} from './leave.store.ts'
import type {OfficialLeaveProfile} from './person.ts'

export const selectOfficialsWithReadableLeave = (db: Reader, ability: Ability) =>
  db
    .selectFrom('official')
    .select('official.id')
    .where(visible(ability, 'read', 'OfficialLeave', 'official'))

/**
 * Locks an official whose leave the user may read. Checks the leave permission, because someone acting for a head may
 * not read the personnel file.
 */
export const lockOfficialForLeave = ({db, ability}: Tx, id: string) =>
  lockRow(db, selectOfficialsWithReadableLeave(db, ability).where('official.id', '=', id)).executeTakeFirst()

/** Locks an official's row without checking permissions. */
export const lockOfficial = ({db}: Tx, id: string) =>
  lockRow(db, db.selectFrom('official').select(['id', 'unitId']).where('id', '=', id)).executeTakeFirst()

/** `alsoIds` are officials who are found although they do not match `q`. */
type SearchQuery = {
  q: string
  alsoIds: string[]
  unitIds: string[] | null
  period: StaffPeriod
  offset: number
  limit: number
}

/** Searches the officials who may have served in these units in a period, sorted by name. Does not check permissions. */
export const searchLeavePeople = (db: Reader, {q, alsoIds, unitIds, period, offset, limit}: SearchQuery) =>
  db
    .selectFrom('official')
    .select(['official.id', 'title', 'firstName', 'surname', 'unitId', 'enteredOn'])
    .where(mayHaveServedCondition(period, unitIds))
    .$if(q !== '', (all) =>
      all.where(({or, eb}) => or([matchesCurrentOfficialText(q), eb('official.id', 'in', ['', ...alsoIds])])),
    )
    .orderBy('sortKey')
    .orderBy('official.id')
    .limit(limit)
    .offset(offset)
    .execute()

/** Lists the first officials whose leave the user may record, and whose name, position or its number contains `text`. */
export const searchRecordableOfficials = (db: Reader, ability: Ability, text: string, limit: number) =>
  db
    .selectFrom('official')
    .select(['official.id', 'title', 'firstName', 'surname', 'positionNumber'])
    .where(visible(ability, 'record', 'OfficialLeave', 'official'))
    .where(matchesCurrentOfficialText(text))
    .orderBy('sortKey')
    .limit(limit)
    .execute()

/** Lists the officials who have had another name. Does not check permissions. */
export const listRenamedOfficials = (db: Reader) =>
  db.selectFrom('official').select(['id', 'enteredOn']).where('formerNames', 'is not', null).execute()

export function selectOfficialsWithLeaveTotalAndForms(db: Reader, ability: Ability, {from, to}: LeaveDateRange) {
  const approved = db.selectFrom('officialLeave').select('officialId').where('state', '=', 'approved')
  return selectOfficialsWithReadableLeave(db, ability)
    .select(['title', 'firstName', 'surname', 'unitId'])
    .where('official.id', 'in', approved.where('toDay', '>=', from).where('fromDay', '<=', to))
    .where(
      'official.id',
      'in',
      db.selectFrom('officialLeaveTotal').select('officialId').where('halfYearFrom', '=', from),
    )
    .orderBy('sortKey')
    .execute()
}

type Ids = {ids: string[]}

const officialRows = cachedQuery((db: Reader, {ids}: Ids) =>
  db
    .selectFrom('official')
    .select(['id', 'unitId', 'title', 'firstName', 'surname', 'personnelType', 'enteredOn', 'status', 'retiresOn'])
    .where('id', 'in', ids),
)

const statusRows = cachedQuery((db: Reader, {ids}: Ids) =>
  db
    .selectFrom('officialStatus')
    .select(['officialId', 'validFrom', 'status', 'isElsewhere', 'pending'])
    .where('officialId', 'in', ids)
    .where('supersededAt', 'is', null)
    .orderBy('validFrom')
    .orderBy('id'),
)

const postingRows = cachedQuery((db: Reader, {ids}: Ids) =>
  db
    .selectFrom('officialPosting')
    .select(['officialId', 'validFrom', 'unitId', 'positionTitle', 'positionType', 'positionLevel'])
    .where('officialId', 'in', ids)
    .where('supersededAt', 'is', null)
    .orderBy('validFrom')
    .orderBy('id'),
)

const totalRows = cachedQuery((db: Reader, {ids, from, to}: Ids & LeaveDateRange) =>
  db
    .selectFrom('officialLeaveTotal')
    .selectAll()
    .where('officialId', 'in', ids)
    .where('halfYearFrom', '>=', from)
    .where('halfYearFrom', '<=', to),
)

const allTime = {from: '', to: endOfTime}

const statementRows = cachedQuery((db: Reader) =>
  db.selectFrom('leaveStatement').select(['unitId', 'halfYearFrom', 'makerIds']),
)

const byOfficial = <Row extends {officialId: string}>(rows: Row[]) => Map.groupBy(rows, ({officialId}) => officialId)

async function loadBatch(
  db: Reader,
  ids: string[],
  completeIn: (unitId: string, id: string) => Day[],
  period = allTime,
): Promise<OfficialLeaveProfile[]> {
  const rows = await officialRows(db, {ids})
  const allStatuses = await statusRows(db, {ids})
  const statuses = byOfficial(allStatuses)
  const inForce = byOfficial(allStatuses.filter(({pending}) => pending !== 1))
  const postings = byOfficial(await postingRows(db, {ids}))
  const totals = byOfficial(await totalRows(db, {ids, ...period}))
  const leaves = byOfficial(await listActiveLeave(db, ids, period))
  const of = <Row>(grouped: Map<string, Row[]>, id: string) => grouped.get(id) ?? []
  return rows.map((row) => ({
    id: row.id,
    unitId: row.unitId,
    name: fullName(row),
    personnelType: row.personnelType,
    enteredOn: row.enteredOn,
    hasLeft: row.status === leftServiceStatus,
    servingSince:
      listServiceBreaks(row.enteredOn, of(inForce, row.id)).findLast(({backOn}) => backOn)?.backOn ?? row.enteredOn,
    breaks: [
      ...listServiceBreaks(row.enteredOn, of(statuses, row.id)),
      ...(row.retiresOn ? [{from: row.retiresOn, backOn: null}] : []),
    ],
    elsewhere: listServiceBreaks(row.enteredOn, of(statuses, row.id), servingElsewhereStatus),
    postings: of(postings, row.id).map((posting) => ({...posting, complete: completeIn(posting.unitId, row.id)})),
    leaves: of(leaves, row.id).map((leave, _, all) => withLeaveInterruptions(leave, all)),
    totals: of(totals, row.id),
  }))
}

/** Loads those of the officials who have any leave. The profiles do not say which half-years are complete. */
export async function loadProfilesWithLeave(db: Reader, ids: string[]): Promise<OfficialLeaveProfile[]> {
  const rows = await db
    .selectFrom('officialLeave')
    .select('officialId')
    .distinct()
    .where('officialId', 'in', ids)
    .execute()
  const withLeave = rows.map(({officialId}) => officialId)
  return withLeave.length > 0 ? loadBatch(db, withLeave, () => []) : []
}

/**
 * Loads officials with their service history, leave and leave totals, keyed by id. Does not check permissions.
 * @param period limits the leave and totals. The vacation that is carried over cannot then be calculated.
 */
export async function loadOfficialLeaveProfiles(
  db: Reader,
  ids: readonly string[],
  period = allTime,
): Promise<Map<string, OfficialLeaveProfile>> {
  const statements = await statementRows(db, {})
  const byOffice = Map.groupBy(statements, ({unitId}) => unitId)
  const directory = statements.length > 0 ? await loadUnitDirectoryOnDate(db) : null
  const completeIn = (unitId: string, id: string) =>
    byOffice
      .get(directory?.get(unitId)?.officeId ?? unitId)
      ?.flatMap((row) => (parseLeaveStatementAuthorIds(row).includes(id) ? [] : row.halfYearFrom)) ?? []
  const people: OfficialLeaveProfile[] = []
  await inBatches(
    [...new Set(ids)],
    async (some) => people.push(...(await loadBatch(db, some, completeIn, period))),
    200,
  )
  return new Map(people.map((person) => [person.id, person]))
}
