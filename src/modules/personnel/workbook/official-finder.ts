import type {Reader} from '#core'
import type {Keys, Problem} from '#lib'
import type {TableRow} from '#lib/tables'
import {findOfficialsByName} from '#services/accounts'
import {isSameName} from '#thai'
import {buildFieldError} from '#web/fields'
import {findOfficialByNationalId} from '../official/official-batch.store.ts'
import {joinImportRowName} from './person-columns.ts'

type SearchScope = {
  provinceId: string
  /**
   * Whether a row may refer to this official. Anyone else is reported in the same way as a person who is not in the
   * register.
   */
  includes(officialId: string): boolean | Promise<boolean>
  /** The error message key used when a row names someone who is not in the register, or whom `includes` rejects. */
  unknown: string
}

/** Creates a function that finds the official whom a table row refers to, by national ID or by an unambiguous name. */
export async function createImportRowOfficialFinder(
  db: Reader,
  keys: Keys,
  rows: readonly TableRow[],
  among: SearchScope,
) {
  const called = await findOfficialsByName(
    db,
    among.provinceId,
    rows.flatMap(({values}) => joinImportRowName(values) || []),
  )
  return async (values: TableRow['values']): Promise<string | Problem> => {
    const name = joinImportRowName(values)
    if (values.nationalId) {
      const found = await findOfficialByNationalId(db, keys, values.nationalId)
      if (!found || !(await among.includes(found.id))) return buildFieldError('nationalId', among.unknown)
      const nameMatches = found.name.endsWith(name) || called.get(name)?.some(({id}) => id === found.id)
      return nameMatches || isSameName(found.name, name) ? found.id : buildFieldError('name', 'personnel.row.otherName')
    }
    const ids: string[] = []
    for (const {id} of called.get(name) ?? []) if (await among.includes(id)) ids.push(id)
    if (ids.length > 1) return buildFieldError('name', 'personnel.row.several')
    return ids[0] ?? buildFieldError('name', among.unknown)
  }
}
