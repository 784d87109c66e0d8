// Loads career histories (level, pay, decorations and penalties) from the personnel files of many officials.

import {preventIndexUse, type Reader, type SqlCondition, yieldToEventLoop} from '#core'
import {pluckIds, readJson} from '#lib'
import {bangkokDay, type Day, fullName} from '#thai'
import {applyPostingsOnDate, hasNotLeftService} from '../official/moment/moment.store.ts'
import {formatPositionName} from '../official/official.ts'
import {leftServiceStatus, suspendedStatus} from '../official/official-status.ts'
import {listServiceBreaks, type ServiceBreak} from '../official/tenure/index.ts'
import type {EntryDetails} from './entry.ts'

export type Career = {
  id: string
  /** The official's current unit, which is used for permission checks on their personnel file. */
  unitId: string
  /** If the career was loaded as of a past date, the unit to which the official belonged on that date. */
  formerUnitId?: string | undefined
  name: string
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

/**
 * Streams the career histories of officials, sorted by name. If `on` is given, the data is as of that past date, except
 * for names and decorations. If `formerIds` is given, officials who had left the service by then are left out unless
 * they are in that list.
 */
export async function streamCareers(
  db: Reader,
  rows: SqlCondition,
  among?: string[],
  on?: Day,
  formerIds?: ReadonlySet<string>,
): Promise<AsyncIterable<Career>> {
  const officials = await db
    .selectFrom('official')
    .select(['id', hasNotLeftService(on).as('isServing')])
    .where(among ? preventIndexUse(rows) : rows)
    .$if(among !== undefined, (query) => query.where('id', 'in', ['', ...(among ?? [])]))
    .orderBy('sortKey')
    .orderBy('id')
    .execute()
  const wanted = officials.filter(({id, isServing}) => !formerIds || Number(isServing) === 1 || formerIds.has(id))
  return streamInBatches(db, pluckIds(wanted), on)
}

async function* streamInBatches(db: Reader, ids: string[], on?: Day): AsyncGenerator<Career> {
  for (let at = 0; at < ids.length; at += batchSize) {
    await yieldToEventLoop()
    yield* await loadCareerBatch(db, ids.slice(at, at + batchSize), on)
  }
}

async function loadCareerBatch(db: Reader, ids: string[], on?: Day): Promise<Career[]> {
  const holding = <T extends 'officialPosting' | 'officialSalary' | 'officialStatus' | 'officialEntry'>(table: T) =>
    db
      .selectFrom(table as 'officialPosting')
      .where('officialId', 'in', ids)
      .where('supersededAt', 'is', null)
      .orderBy('validFrom', 'desc')
      .orderBy('id', 'desc') as unknown as ReturnType<typeof db.selectFrom<T>>
  const [officials, postings, salaries, statuses, entries] = await Promise.all([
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
    holding('officialSalary')
      .select(['officialId', 'validFrom', 'recordedAt', 'salary'])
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
  const posted = byOfficial(postings)
  const paid = byOfficial(salaries)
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
    const posts = posted.get(row.id) ?? []
    const other = posts.findIndex(
      (each) => each.positionType !== row.positionType || each.positionLevel !== row.positionLevel,
    )
    const days = posts
      .slice(0, other < 0 ? undefined : other)
      .flatMap((each) => each.validFrom ?? each.positionSince ?? [])
    return {
      id: row.id,
      unitId: present.unitId,
      formerUnitId: on && row.unitId,
      name: fullName(row),
      post: formatPositionName(row),
      personnelType: row.personnelType,
      enteredOn: row.enteredOn,
      grade: row.positionLevel
        ? `${row.positionType} ${row.positionLevel}`
        : named('contract', 'payGroup')[0]?.name || null,
      breaks: listServiceBreaks(row.enteredOn, statusesById.get(row.id) ?? []),
      stands: row.status === leftServiceStatus ? 'left' : row.status === suspendedStatus ? 'suspended' : 'serves',
      levelSince: days.at(-1) ?? null,
      pay: (paid.get(row.id) ?? []).map((each) => ({
        since: each.validFrom ?? bangkokDay(each.recordedAt),
        salary: each.salary,
      })),
      decorations: named('decoration'),
      penalties: named('penalty'),
    }
  })
}
