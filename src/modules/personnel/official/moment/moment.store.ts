// Reads the posting, salary and status history of officials to find what applied on a given date.

import {type SqlBool, sql} from 'kysely'
import {type Reader, readInBatches} from '#core'
import {pluckIds} from '#lib'
import {type Day, fullName} from '#thai'
import {thaiEndOfDayTimestamp} from '../../entry/entry.ts'
import type {PostingColumns} from '../../tables.ts'
import {loadUnitDirectoryOnDate} from '../../unit/unit-directory.ts'
import {formatPositionName} from '../official.ts'
import type {OfficialValues} from '../official-row.ts'
import {leftServiceStatus, resolveOfficialStatus} from '../official-status.ts'

type DatedTable = 'officialPosting' | 'officialSalary' | 'officialStatus'

type OfficialWithPosting = {id: string; enteredOn: Day; status: string; isElsewhere?: unknown} & Partial<PostingColumns>

const postingColumns = [
  'positionId',
  'positionNumber',
  'positionTitle',
  'positionType',
  'positionLevel',
  'positionSince',
  'unitId',
] as const

/**
 * Filters officials to those who had entered service by a date, and applies their posting and status as of that date.
 */
export async function applyPostingsOnDate<Row extends OfficialWithPosting>(
  db: Reader,
  rows: readonly Row[],
  day: Day,
): Promise<Row[]> {
  const entered = rows.filter(({enteredOn}) => enteredOn <= day)
  const ids = pluckIds(entered)
  const [postings, statuses] = await Promise.all([
    loadDatedRowsInForce(db, 'officialPosting', ids, day),
    loadDatedRowsInForce(db, 'officialStatus', ids, day),
  ])
  const earliest = await loadEarliestPostings(
    db,
    ids.filter((id) => !postings.has(id)),
  )
  return entered.map((row) => {
    const posting: Record<string, unknown> = postings.get(row.id) ?? earliest.get(row.id) ?? {}
    const postingValues = postingColumns
      .filter((name) => name in row && name in posting)
      .map((name) => [name, posting[name]])
    if ('personnelType' in row && posting.formerPersonnelType)
      postingValues.push(['personnelType', posting.formerPersonnelType])
    const {status, isElsewhere} = {...row, ...statuses.get(row.id)}
    return {...row, ...Object.fromEntries(postingValues), status, ...('isElsewhere' in row && {isElsewhere})}
  })
}

/** Loads each official's first recorded posting, which also applies to any time before its start date. */
async function loadEarliestPostings(db: Reader, ids: string[]) {
  const rows = await readInBatches(ids, (batch) =>
    db
      .selectFrom('officialPosting')
      .selectAll()
      .where('officialId', 'in', batch)
      .where('supersededAt', 'is', null)
      .orderBy('validFrom', 'desc')
      .orderBy('id'),
  )
  return new Map(rows.map((row) => [row.officialId, row]))
}

/**
 * Builds the condition that a row of `official` had not left the service by a date, or by now if there is no date. It
 * lets a query leave out former officials before their histories are read.
 */
export function hasNotLeftService(day?: Day) {
  const isServing = sql<SqlBool>`official.status <> ${leftServiceStatus}`
  if (!day) return isServing
  const statusOnDay = sql`(select dated.status from official_status as dated
    where dated.official_id = official.id and dated.superseded_at is null
      and (dated.valid_from is null or dated.valid_from <= ${day})
    order by dated.valid_from desc, dated.id desc limit 1)`
  return sql<SqlBool>`coalesce(${statusOnDay}, official.status) <> ${leftServiceStatus}`
}

/**
 * Loads each official's posting, salary or status row in force on a date, according to the register today or on
 * `knownOn`.
 */
export async function loadDatedRowsInForce(
  db: Reader,
  table: DatedTable,
  ids: string[],
  day: Day,
  knownOn: Day | null = null,
) {
  const end = knownOn === null ? null : thaiEndOfDayTimestamp(knownOn)
  const rows = await readInBatches(ids, (batch) =>
    db
      .selectFrom(table)
      .selectAll()
      .where('officialId', 'in', batch)
      .$if(end === null, (query) => query.where('supersededAt', 'is', null))
      .$if(end !== null, (query) =>
        query
          .where('recordedAt', '<', end ?? '')
          .where((where) => where.or([where('supersededAt', 'is', null), where('supersededAt', '>=', end ?? '')])),
      )
      .where((where) => where.or([where('validFrom', 'is', null), where('validFrom', '<=', day)]))
      .orderBy('validFrom')
      .orderBy('id'),
  )
  return new Map<string, Record<string, string | number | null>>(rows.map((row) => [row.officialId, row as never]))
}

export type OfficialPositionSummary = {
  officialId: string
  name: string
  post: string | null
  personnelType: string
  positionType: string | null
  positionLevel: string | null
  status: string
  agencyId: string
  agency: string | null
  /**
   * `ministry`, `department` and `administration` come from the position register. Without a registered position,
   * `ministry` is the agency's ministry.
   */
  ministry: string | null
  department: string | null
  administration: string | null
}

/**
 * Loads each official's position and agency on a date, using current values for anyone who had not yet entered service.
 * `pending` holds the changes of orders not yet applied, by official id.
 */
export async function loadOfficialPositionsOnDate(
  db: Reader,
  ids: readonly string[],
  day: Day,
  pending?: ReadonlyMap<string, Partial<OfficialValues>>,
): Promise<OfficialPositionSummary[]> {
  if (ids.length === 0) return []
  const now = await db.selectFrom('official').selectAll().where('id', 'in', ids).execute()
  const then = new Map((await applyPostingsOnDate(db, now, day)).map((row) => [row.id, row]))
  const rows = now.map((row) => ({...(then.get(row.id) ?? row), ...pending?.get(row.id)}))
  const postIds = rows.map(({positionId}) => positionId ?? '')
  const posts = await db.selectFrom('position').selectAll().where('id', 'in', postIds).execute()
  const postsById = new Map(posts.map((post) => [post.id, post]))
  const units = await loadUnitDirectoryOnDate(db)
  return rows.map((row) => {
    const post = postsById.get(row.positionId ?? '')
    const unit = units.get(row.unitId)
    return {
      officialId: row.id,
      name: fullName(row),
      post: formatPositionName(row) || null,
      personnelType: row.personnelType,
      positionType: row.positionType,
      positionLevel: row.positionLevel,
      status: resolveOfficialStatus(row),
      agencyId: row.unitId,
      agency: unit?.label.slice(0, 255).trim() ?? null,
      ministry: post?.ministry || unit?.ministry || units.get(unit?.officeId ?? '')?.ministry || null,
      department: post?.department || null,
      administration: post?.administration ?? null,
    }
  })
}
