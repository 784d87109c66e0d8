// Loads career histories (level, pay, decorations and penalties) from the personnel files of many officials.

import {sql} from 'kysely'
import {preventIndexUse, type Reader, type SqlCondition, yieldToEventLoop} from '#core'
import {pluckIds, readJson} from '#lib'
import {bangkokDay, type Day, fullName} from '#thai'
import {loadFormerOfficialNames} from '../official/moment/moment.names.ts'
import {applyPostingsOnDate, hasNotLeftService} from '../official/moment/moment.store.ts'
import {formatPositionName} from '../official/official.ts'
import {leftServiceStatus, suspendedStatus} from '../official/official-status.ts'
import {findLevelSince, listServiceBreaks, type ServiceBreak} from '../official/tenure/index.ts'
import type {EntryDetails} from './entry.ts'

export type Career = {
  id: string
  /** The official's current unit, which is used for permission checks on their personnel file. */
  unitId: string
  /** If the career was loaded as of a past date, the unit to which the official belonged on that date. */
  formerUnitId?: string | undefined
  name: string
  /** If the career was loaded as of a past date, and the official has changed name since: the name on that date. */
  formerName?: string | undefined
  post: string
  personnelType: string
  /**
   * A civil servant's position type and level, such as `วิชาการ ชำนาญการ`, or the job group of a contract employee.
   * Null for other staff.
   */
  grade: string | null
  enteredOn: Day
  /** The official's periods out of service, which are excluded from all counts of years. */
  breaks?: ServiceBreak[]
  stands: 'serves' | 'suspended' | 'left'
  /** The earliest date from which the file shows the official continuously at the current level. */
  levelSince: Day | null
  /** The salary history in satang, latest first. `since` is the earliest date for which the file shows each salary. */
  pay: {since: Day; salary: number | null}[]
  decorations: {on: Day; name: string}[]
  penalties: {on: Day; name: string}[]
}

/** The number of files read per batch. Other requests are served between batches. */
const batchSize = 200

/** Lets a caller leave out the parts of the personnel files that it does not need, because they grow every year. */
type CareerNeeds = {
  /** Of the officials who had left the service, only these are loaded. */
  formerIds: ReadonlySet<string>
  /** If this returns false for a career, its `pay` holds only the latest salary. */
  needsPayHistory: (career: Career) => boolean
}

/**
 * Streams the career histories of officials, sorted by name. If `on` is given, the data is as of that past date, except
 * for names and decorations.
 */
export async function streamCareers(
  db: Reader,
  rows: SqlCondition,
  among?: string[],
  on?: Day,
  needs?: CareerNeeds,
): Promise<AsyncIterable<Career>> {
  const officials = await db
    .selectFrom('official')
    .select(['id', hasNotLeftService(on).as('isServing')])
    .where(among ? preventIndexUse(rows) : rows)
    .$if(among !== undefined, (query) => query.where('id', 'in', ['', ...(among ?? [])]))
    .orderBy('sortKey')
    .orderBy('id')
    .execute()
  const wanted = officials.filter(({id, isServing}) => !needs || Number(isServing) === 1 || needs.formerIds.has(id))
  return streamInBatches(db, pluckIds(wanted), on, needs)
}

async function* streamInBatches(db: Reader, ids: string[], on?: Day, needs?: CareerNeeds): AsyncGenerator<Career> {
  for (let at = 0; at < ids.length; at += batchSize) {
    await yieldToEventLoop()
    const careers = await loadCareerBatch(db, ids.slice(at, at + batchSize), on)
    const withHistory = pluckIds(careers.filter((career) => needs?.needsPayHistory(career) ?? true))
    const others = pluckIds(careers).filter((id) => !withHistory.includes(id))
    const salaries = Map.groupBy(await loadSalaries(db, withHistory, others, on), ({officialId}) => officialId)
    for (const career of careers) {
      const rows = salaries.get(career.id) ?? []
      yield {
        ...career,
        pay: rows.map(({validFrom, recordedAt, salary}) => ({since: validFrom ?? bangkokDay(recordedAt), salary})),
      }
    }
  }
}

/** Loads all salaries of the officials in `historyIds`, latest first, and the latest salary of those in `latestIds`. */
async function loadSalaries(db: Reader, historyIds: string[], latestIds: string[], on?: Day) {
  const latestFirst = db
    .selectFrom('officialSalary')
    .where('supersededAt', 'is', null)
    .where('pending', '<>', 1)
    .$if(on !== undefined, (query) =>
      query.where((where) => where('validFrom', 'is', null).or('validFrom', '<=', on ?? '')),
    )
    .orderBy('validFrom', 'desc')
    .orderBy('officialSalary.id', 'desc')
  const latestId = latestFirst
    .select('officialSalary.id')
    .where('officialId', '=', sql.ref<string>('official.id'))
    .limit(sql.lit(1))
  const [histories, latest] = await Promise.all([
    latestFirst
      .select(['officialId', 'validFrom', 'recordedAt', 'salary'])
      .where('officialId', 'in', ['', ...historyIds])
      .execute(),
    db
      .selectFrom('official')
      .innerJoin('officialSalary as paid', (join) => join.on('paid.id', '=', latestId))
      .select(['paid.officialId', 'paid.validFrom', 'paid.recordedAt', 'paid.salary'])
      .where('official.id', 'in', ['', ...latestIds])
      .execute(),
  ])
  return [...histories, ...latest]
}

/** Loads careers without their salaries. */
async function loadCareerBatch(db: Reader, ids: string[], on?: Day): Promise<Career[]> {
  const holding = <T extends 'officialPosting' | 'officialStatus' | 'officialEntry'>(table: T) =>
    db
      .selectFrom(table as 'officialPosting')
      .where('officialId', 'in', ids)
      .where('supersededAt', 'is', null)
      .orderBy('validFrom', 'desc')
      .orderBy('id', 'desc') as unknown as ReturnType<typeof db.selectFrom<T>>
  const [officials, postings, statuses, entries] = await Promise.all([
    db
      .selectFrom('official')
      .where('id', 'in', ids)
      .select(['id', 'unitId', 'title', 'firstName', 'surname', 'personnelType', 'enteredOn', 'status'])
      .select(['positionTitle', 'positionType', 'positionLevel'])
      .orderBy('sortKey')
      .orderBy('id')
      .execute(),
    holding('officialPosting')
      .select(['officialId', 'validFrom', 'positionSince', 'positionType', 'positionLevel'])
      .where('pending', '<>', 1)
      .execute(),
    holding('officialStatus')
      .select(['officialId', 'validFrom', 'status', 'isElsewhere'])
      .where('pending', '<>', 1)
      .execute(),
    holding('officialEntry')
      .select(['officialId', 'validFrom', 'kind', 'details'])
      .where('kind', 'in', ['decoration', 'penalty', 'contract'])
      .execute(),
  ])
  const byOfficial = <Row extends {officialId: string; validFrom: Day | null; kind?: string}>(rows: Row[]) =>
    Map.groupBy(
      rows.filter(({validFrom, kind}) => !on || kind === 'decoration' || (validFrom ?? '') <= on),
      ({officialId}) => officialId,
    )
  const officialsOnDate = new Map(
    (on ? await applyPostingsOnDate(db, officials, on) : officials).map((row) => [row.id, row]),
  )
  const formerNames = on ? await loadFormerOfficialNames(db, ids, on) : null
  const posted = byOfficial(postings)
  const noted = byOfficial(entries)
  const statusesById = byOfficial(statuses.reverse())
  return officials.map((present) => {
    // An official who joined after the date `on` has no row for that date. Treat them as not in service.
    const row = officialsOnDate.get(present.id) ?? {...present, status: leftServiceStatus}
    const named = (kind: string, field = kind) =>
      (noted.get(row.id) ?? [])
        .filter((entry) => entry.kind === kind)
        .map(({validFrom, details}) => ({
          on: validFrom ?? '',
          name: String(readJson<EntryDetails>(details)[field] ?? ''),
        }))
    return {
      id: row.id,
      unitId: present.unitId,
      formerUnitId: on && row.unitId,
      name: fullName(row),
      formerName: formerNames?.get(row.id),
      post: formatPositionName(row),
      personnelType: row.personnelType,
      enteredOn: row.enteredOn,
      grade: row.positionLevel
        ? `${row.positionType} ${row.positionLevel}`
        : named('contract', 'payGroup')[0]?.name || null,
      breaks: listServiceBreaks(row.enteredOn, statusesById.get(row.id) ?? []),
      stands: row.status === leftServiceStatus ? 'left' : row.status === suspendedStatus ? 'suspended' : 'serves',
      levelSince: findLevelSince(posted.get(row.id) ?? [], row),
      pay: [],
      decorations: named('decoration'),
      penalties: named('penalty'),
    }
  })
}
