// Compares the people whose files a user may read today with the people who served in the user's units on another date.
import {cached, type Reader} from '#core'
import type {Day} from '#thai'
import {unitDirectory} from '../../unit/unit-directory.ts'
import {leftServiceStatus} from '../official-status.ts'
import {applyPostingsOnDate} from './moment.store.ts'

/**
 * Lists the officials who have moved into or out of these units since a date. Null stands for all units. In `movedOut`,
 * `unitId` is the unit of that date.
 */
export const loadTransfersSince = cached(async (db: Reader, unitIds: readonly string[] | null, day: Day) => {
  const inside = new Set(unitIds)
  const isWhole = unitIds === null || (await unitDirectory(db)).keys().every((id) => inside.has(id))
  if (isWhole || inside.size === 0) return {movedInIds: [], movedOut: []}
  const postings = db.selectFrom('officialPosting').select('officialId').where('supersededAt', 'is', null)
  const crossing = await db
    .selectFrom('official')
    .select(['id', 'title', 'firstName', 'surname', 'enteredOn', 'status', 'unitId', 'unitId as unitToday'])
    .where('id', 'in', postings.where('unitId', 'in', [...inside]))
    .where(({exists, ref}) =>
      exists(postings.where('officialId', '=', ref('official.id')).where('unitId', 'not in', [...inside])),
    )
    .orderBy('sortKey')
    .execute()
  const then = await applyPostingsOnDate(db, crossing, day)
  return {
    movedInIds: then.flatMap(({id, unitId, unitToday}) => (inside.has(unitToday) && !inside.has(unitId) ? id : [])),
    movedOut: then.filter(
      ({unitId, unitToday, status}) => inside.has(unitId) && !inside.has(unitToday) && status !== leftServiceStatus,
    ),
  }
})
