// Loads officials for an export, sorted by name, with their details as of a given date.

import {type Ability, can, type Reader} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {withDerivedEducationLabel} from '../../entry/education.ts'
import {loadNameChangeEntries} from '../../entry/entry.store.ts'
import type {AsOfAndKnownDates} from '../../entry/entry.ts'
import {deriveNameAsOf} from '../../entry/name-history.ts'
import {applyExpectedOrders} from '../../order/ordered-future.store.ts'
import {applyPostingsOnDate, loadDatedRowsInForce} from '../moment/moment.store.ts'
import {type OfficialRow, type OfficialValues, pickOfficialValues} from '../official-row.ts'
import {
  listOfficials,
  listPastOfficials,
  type OfficialListCursor,
  type OfficialListQuery,
  type PastOfficialListQuery,
} from '../search/index.ts'

/** The number of officials per batch, small enough that other requests are served between batches. */
const batchSize = 500

/** The criteria that select officials for an export, which are those of the staff list. */
export type OfficialExportSelection = Pick<OfficialListQuery, 'units' | 'own' | 'only' | 'text' | 'wide' | 'shelves'>

/**
 * Loads the next batch of selected officials that the user may export, in name order. Pass the returned `last` as
 * `from` to continue.
 */
export async function loadOfficialExportBatch(
  db: Reader,
  ability: Ability,
  chosen: OfficialExportSelection,
  from: OfficialListCursor | null,
): Promise<{rows: OfficialRow[]; last: OfficialListCursor | null}> {
  const listed = await listOfficials(db, {...chosen, from, back: false, limit: batchSize})
  const last = listed.at(-1) ?? null
  if (!last) return {rows: [], last}
  const ids = pluckIds(listed)
  const found = await db.selectFrom('official').selectAll().where('id', 'in', ids).execute()
  // Check permissions in code, row by row. Combining a SQL condition on units with such a long list of IDs makes the
  // database choose a slow query plan.
  const allowed = found.filter((row) => can(ability, 'export', 'Official', row))
  const byId = new Map((await withDerivedEducationLabel(db, allowed)).map((row) => [row.id, row as OfficialRow]))
  return {rows: ids.flatMap((id) => byId.get(id) ?? []), last}
}

/**
 * Loads the next batch of officials to export, with their values as of a past date. An empty unit id means that the
 * unit is unknown.
 */
export async function loadPastOfficialExportBatch(
  db: Reader,
  ability: Ability,
  chosen: Omit<PastOfficialListQuery, 'from' | 'back' | 'limit'>,
  moment: AsOfAndKnownDates,
  from: OfficialListCursor | null,
): Promise<{officials: {row: OfficialRow; values: OfficialValues}[]; last: OfficialListCursor | null}> {
  const listed = await listPastOfficials(db, {...chosen, from, back: false, limit: batchSize}, moment)
  const last = listed.at(-1) ?? null
  if (!last) return {officials: [], last}
  const ids = pluckIds(listed)
  const found = await db.selectFrom('official').selectAll().where('id', 'in', ids).execute()
  const salaries = await loadDatedRowsInForce(db, 'officialSalary', ids, moment.asOf, moment.knownOn)
  const postings = await loadDatedRowsInForce(db, 'officialPosting', ids, moment.asOf, moment.knownOn)
  if (chosen.orders && moment.knownOn === null) await applyExpectedOrders(db, moment.asOf, salaries, postings)
  const names = await loadNameChangeEntries(db, ids)
  const byId = new Map((found as OfficialRow[]).map((row) => [row.id, row]))
  const officials = listed.flatMap(
    ({id, positionNumber, positionTitle, positionType, positionLevel, unitId, status}) => {
      const row = byId.get(id)
      if (!row || !can(ability, 'export', 'Official', row)) return []
      const {title, firstName, surname} = deriveNameAsOf(names.get(id) ?? [], moment, row)
      const positionSince = (postings.get(id)?.positionSince ?? null) as Day | null
      const salary = (salaries.get(id)?.salary ?? null) as number | null
      const post = {positionNumber, positionTitle, positionType, positionLevel, positionSince, unitId: unitId ?? ''}
      const undated = {education: null, phone: null, email: null}
      return [
        {
          row,
          values: {
            ...pickOfficialValues(row),
            ...undated,
            ...post,
            title,
            firstName,
            surname,
            salary,
            status,
          } as OfficialValues,
        },
      ]
    },
  )
  return {officials, last}
}

/** The officials who had entered service by a day, with their posting, pay and status on that day. */
export async function loadOfficialValuesOnDate(
  db: Reader,
  officials: readonly OfficialRow[],
  day: Day,
): Promise<{row: OfficialRow; values: OfficialValues}[]> {
  const officialsOnDate = await applyPostingsOnDate(db, officials, day)
  const ids = pluckIds(officialsOnDate)
  const salaries = await loadDatedRowsInForce(db, 'officialSalary', ids, day)
  return officialsOnDate.map((row) => {
    const {salary} = {salary: null, ...salaries.get(row.id)}
    return {row, values: pickOfficialValues({...row, salary} as OfficialValues)}
  })
}
