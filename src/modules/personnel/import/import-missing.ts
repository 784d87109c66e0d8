// Finds the serving officials who are missing from an imported personnel workbook. The import leaves their personnel
// files unchanged.
import type {Ability, Reader, Translate} from '#core'
import type {ImportRemark} from '#lib/tables'
import {officialPath} from '../official/official.ts'
import {loadVisibleOfficialsById} from '../official/official-records.store.ts'
import {selectServingOfficialsInUnits} from './import.store.ts'
import type {ImportUnitLookup} from './import-directory.ts'
import {formatImportedName} from './import-plan.ts'

export const missingOfficialsMessageKey = 'import.missing.title'
const maxNamed = 100

/**
 * Lists the IDs of serving officials who are in the register but not in an imported workbook. `people` holds the keyed
 * hashes of the workbook's national IDs. A workbook with fewer than half of the officials is treated as partial, so
 * only the offices that appear in it are checked.
 */
export async function listMissingOfficialIds(
  db: Reader,
  {within, officeOf}: ImportUnitLookup,
  {people, unitIds}: {people: ReadonlySet<string>; unitIds: ReadonlySet<string>},
): Promise<string[]> {
  const serving = await selectServingOfficialsInUnits(db, [...within])
  const missing = serving.filter(({nationalIdIndex}) => !people.has(nationalIdIndex))
  const offices = new Set([...unitIds].map(officeOf))
  const isWhole = missing.length * 2 <= serving.length
  return missing.filter(({unitId}) => isWhole || offices.has(officeOf(unitId))).map(({id}) => id)
}

/**
 * Builds the import remark about missing officials. It stores ids instead of names, because remarks are not encrypted
 * and users differ in which officials they may see.
 */
export const buildMissingOfficialRemarks = (ids: readonly string[]): ImportRemark[] =>
  ids.length === 0
    ? []
    : [{problem: {key: missingOfficialsMessageKey, values: {count: ids.length, ids: ids.slice(0, maxNamed).join()}}}]

export async function buildMissingOfficialsCallout(
  db: Reader,
  ability: Ability,
  remarks: readonly ImportRemark[],
  t: Translate,
) {
  const values = remarks.find(({problem}) => problem.key === missingOfficialsMessageKey)?.problem.values
  if (!values) return null
  const people = await loadVisibleOfficialsById(db, ability, String(values.ids).split(','))
  const named = [...people.values()].map((each) => ({text: formatImportedName(each), href: officialPath(each.id)}))
  const count = Number(values.count) - named.length
  const items = [...named, ...(count > 0 ? [{text: t('import.page.moreWarnings', {count}), href: null}] : [])]
  return {tone: 'info', title: t(missingOfficialsMessageKey, values), text: t('import.missing.text'), items}
}
