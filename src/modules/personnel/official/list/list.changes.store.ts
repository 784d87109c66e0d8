// Finds the officials whose row in the staff list may differ from what it was at an earlier time.
import {type Ability, can, type Reader, readInBatches} from '#core'
import {listChangedRecords} from '#services/api'
import {addDays, bangkokDay, type Day} from '#thai'
import {unitDirectory} from '../../unit/unit-directory.ts'
import {listUnitAndSubunitIds} from './list.ts'

/**
 * Lists the ids of the changed officials whom the reader may read, or could read in a unit where they served. It
 * includes merged, voided and deleted files.
 */
export async function listChangedOfficialIds(db: Reader, ability: Ability, since: string, today: Day) {
  const events = await listChangedRecords(db, ['Official', 'OfficialLeave', 'Unit'], since)
  const directory = await unitDirectory(db)
  const unitIds = new Set(
    events.flatMap(({subject, id}) => (subject === 'Unit' ? listUnitAndSubunitIds(directory, id) : [])),
  )
  const leaveIds = new Set(events.flatMap(({subject, id}) => (subject === 'OfficialLeave' ? id : [])))
  const changed = events.filter(({subject}) => subject === 'Official')
  const entries = await db
    .selectFrom('officialEntry')
    .select('officialId as id')
    .distinct()
    .where((where) => where('recordedAt', '>=', since).or('supersededAt', '>=', since))
    .execute()
  const sinceDay = bangkokDay(since)
  // The status shows study leave and a coming entry, which begin and end without a change of the file.
  const studies = await db
    .selectFrom('officialLeave')
    .select(['id', 'officialId', 'fromDay', 'toDay'])
    .where('kind', '=', 'study')
    .execute()
  const hasPassed = (day: Day) => day > sinceDay && day <= today
  const touched = new Set([
    ...[...changed, ...entries].map(({id}) => id),
    ...studies
      .filter(({id, fromDay, toDay}) => leaveIds.has(id) || hasPassed(fromDay) || hasPassed(addDays(toDay, 1)))
      .map(({officialId}) => officialId),
  ])
  const all = await db.selectFrom('official').select(['id', 'unitId', 'changedAt', 'enteredOn']).execute()
  const files = all.filter(
    ({id, unitId, changedAt, enteredOn}) =>
      changedAt >= since || touched.has(id) || unitIds.has(unitId) || hasPassed(enteredOn),
  )
  const mayRead = ({id, unitId}: {id: string; unitId: string | null}) => can(ability, 'read', 'Official', {id, unitId})
  const elsewhere = files.filter((file) => !mayRead(file)).map(({id}) => id)
  const postings = db.selectFrom('officialPosting').select(['officialId as id', 'unitId']).where('pending', '=', 0)
  const formerPosts = await readInBatches(elsewhere, (ids) => postings.where('officialId', 'in', ids))
  return [...files, ...formerPosts, ...changed].filter(mayRead).map(({id}) => id)
}
