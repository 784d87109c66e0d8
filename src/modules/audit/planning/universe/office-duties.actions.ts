import type {Tx} from '#core'
import {invalidField} from '#lib'
import {agencies} from '../../agencies.ts'
import {countYear} from '../../audit-year.store.ts'
import {columnsOf, newRow, openYear} from './auditable.actions.ts'
import {auditables, auditablesOfYear} from './auditable.store.ts'
import {officeDuties} from './office-duties.ts'

/** The fields of an item that are not known for a duty yet. */
const bare = {
  kind: 'duty',
  budgetSource: null,
  budget: null,
  disbursed: null,
  contract: null,
  detail: null,
  lastAuditedOn: null,
  openFindings: null,
} as const

/**
 * Adds duties of the Provincial Office to a year's universe. Duties that were added meanwhile stay as they are.
 * @returns how many were added
 * @throws Refusal not-found, forbidden, conflict when frozen; invalid: none was chosen
 */
export async function addOfficeDuties(tx: Tx, unitId: string, year: number, keys: ReadonlySet<string>) {
  const basis = await openYear(tx, unitId, year)
  const groups = officeDuties(await agencies(tx.db, tx.ability), await auditablesOfYear(tx.db, unitId, year))
  const chosen = groups.flatMap(({agency, duties}) =>
    duties.filter(({key}) => keys.has(key)).map((duty) => ({agency, ...duty})),
  )
  if (chosen.length === 0) throw invalidField(groups[0]?.key ?? '', 'audit.problem.duty')
  const rows = chosen
    .filter(({there}) => !there)
    .map(({agency, name}) => newRow(unitId, year, columnsOf({...bare, agencyId: agency.id, name}, agency, basis)))
  if (rows.length === 0) return 0
  await auditables.addAll(tx, rows)
  await countYear(tx.db, unitId, year)
  return rows.length
}
