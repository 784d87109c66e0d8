// Reads what was true of officials on a day from their dated rows.
import {inBatches, type Reader} from '#core'
import type {Day} from '#thai'
import {endOfDay} from '../../entry/entry.ts'
import type {PostingColumns} from '../../tables.ts'
import {leftService} from '../official-status.ts'

type DatedTable = 'officialPosting' | 'officialSalary' | 'officialStatus'

type Standing = {id: string; enteredOn: Day; status: string} & Partial<PostingColumns>

const postingColumns = [
  'positionId',
  'positionNumber',
  'positionTitle',
  'positionType',
  'positionLevel',
  'positionSince',
  'unitId',
] as const

/** Those who had entered service by a day, with their posting and status on that day. */
export async function standingOn<Row extends Standing>(db: Reader, rows: readonly Row[], day: Day): Promise<Row[]> {
  const entered = rows.filter(({enteredOn}) => enteredOn <= day)
  const ids = entered.map(({id}) => id)
  const [postings, statuses] = await Promise.all([
    holdingOn(db, 'officialPosting', ids, day),
    holdingOn(db, 'officialStatus', ids, day),
  ])
  return entered.map((row) => {
    const posting = postings.get(row.id) ?? {}
    const postingValues = postingColumns
      .filter((name) => name in row && name in posting)
      .map((name) => [name, posting[name]])
    const {status} = {...row, ...statuses.get(row.id)}
    return {...row, ...Object.fromEntries(postingValues), status}
  })
}

/** The officials in service who belonged to one of these units on a day, in order of id. */
export async function postedOn(db: Reader, unitIds: readonly string[], day: Day) {
  if (unitIds.length === 0) return []
  const everPosted = db
    .selectFrom('officialPosting')
    .select('officialId')
    .where('unitId', 'in', unitIds)
    .where('supersededAt', 'is', null)
    // with 'or' in place of the union, MariaDB reads the whole register
    .union(db.selectFrom('official').select('id as officialId').where('unitId', 'in', unitIds))
  const rows = await db
    .selectFrom(everPosted.as('posted'))
    .innerJoin('official', 'official.id', 'posted.officialId')
    .select(['id', 'title', 'firstName', 'surname', 'enteredOn', 'unitId', 'status'])
    .orderBy('id')
    .execute()
  const standing = await standingOn(db, rows, day)
  return standing.filter(({unitId, status}) => unitIds.includes(unitId) && status !== leftService)
}

/** The row of each official that applied on a day: the latest that had begun, as known today or on another day. */
export async function holdingOn(db: Reader, table: DatedTable, ids: string[], day: Day, knownOn: Day | null = null) {
  const end = knownOn === null ? null : endOfDay(knownOn)
  const found = new Map<string, Record<string, string | number | null>>()
  await inBatches(ids, async (batch) => {
    const rows = await db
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
      .orderBy('id')
      .execute()
    for (const row of rows) found.set(row.officialId, row as never)
  })
  return found
}
