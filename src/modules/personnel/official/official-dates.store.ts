import type {Reader} from '#core'
import {leftServiceStatus} from './official-status.ts'

/** Loads the dates of officials that must be in order. `leftOn` is the date of a departure without a return. */
export async function loadOfficialDates(db: Reader, ids: string[]) {
  const rows = await db
    .selectFrom('official')
    .select([
      'id',
      'birthDate',
      'enteredOn',
      'retiresOn',
      'onProbationSince',
      'absentSince',
      'disciplinaryCaseOpenedOn',
    ])
    .where('id', 'in', ids)
    .execute()
  const statuses = await db
    .selectFrom('officialStatus')
    .select(['officialId', 'validFrom', 'status', 'isElsewhere'])
    .where('officialId', 'in', ids)
    .where('supersededAt', 'is', null)
    .where('validFrom', 'is not', null)
    .orderBy('validFrom')
    .orderBy('id')
    .execute()
  const latest = new Map(statuses.map((row) => [row.officialId, row]))
  return rows.map((row) => {
    const status = latest.get(row.id)
    return status?.status === leftServiceStatus && status.isElsewhere === null
      ? {...row, leftOn: status.validFrom}
      : row
  })
}
