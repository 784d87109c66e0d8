import type {Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {findings} from '../finding.store.ts'
import {canBeCategorised} from '../finding.ts'
import {lockFindingForFollowUp} from '../follow-up/follow-up.actions.ts'
import type {FindingTable} from '../tables.ts'
import {loadFindingCategories} from './category.store.ts'

/**
 * Returns the category to store. A finding may keep its category after the office has removed it from its list.
 * @throws Refusal invalid
 */
export async function resolveFindingCategory(
  tx: Tx,
  chosen: string | null | undefined,
  current: Pick<FindingTable, 'category'> | null,
): Promise<string | null> {
  if (!chosen) return null
  if (chosen === current?.category) return chosen
  if ((await loadFindingCategories(tx.db, tx.today)).includes(chosen)) return chosen
  throw invalidField('category', 'form.choiceUnknown')
}

export function assertCanBeCategorised(row: Pick<FindingTable, 'state'>): void {
  if (!canBeCategorised(row)) throw conflict('finding.problem.notIssuedForCategory')
}

/**
 * Changes the category of an issued or closed finding. No amendment is needed, because the category is in no document
 * that the agency received.
 * @throws Refusal not-found, forbidden, conflict, invalid
 */
export async function categoriseFinding(tx: Tx, id: string, chosen: string | null, version: number) {
  const row = await lockFindingForFollowUp(tx, id, 'draft', version)
  assertCanBeCategorised(row)
  const category = await resolveFindingCategory(tx, chosen, row)
  if (category !== row.category) await findings.change(tx, row, {category}, 'categorised')
}
