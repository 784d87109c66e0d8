// Approved study leave is stored only as leave. Lists and files derive the official's status from it.
import {cached, type Reader} from '#core'
import type {Day} from '#thai'
import {atWorkStatus, studyLeaveStatus} from './official-status.ts'

/** Returns the ids of the officials whose approved study leave covers a day. */
export const loadOfficialsOnStudyLeave = cached(async (db: Reader, day: Day): Promise<ReadonlySet<string>> => {
  const rows = await db
    .selectFrom('officialLeave')
    .select('officialId')
    .where('kind', '=', 'study')
    .where('state', '=', 'approved')
    .where('fromDay', '<=', day)
    .where('toDay', '>=', day)
    .execute()
  return new Set(rows.map(({officialId}) => officialId))
})

/**
 * Returns the row with the status 'on study leave' if the official is at work and in `studying`. The result is for
 * display and must not be stored.
 */
export const withStudyLeaveStatus = <Row extends {id: string; status: string | null}>(
  row: Row,
  studying: ReadonlySet<string>,
): Row => (row.status === atWorkStatus && studying.has(row.id) ? {...row, status: studyLeaveStatus} : row)
