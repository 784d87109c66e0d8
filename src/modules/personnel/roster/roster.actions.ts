import type {Tx} from '#core'
import {savedLists} from './roster.ts'

/**
 * Saves a roster's columns and filters for the user, replacing any saved list with the same name.
 * @throws Refusal `forbidden`
 */
export async function saveRosterList(tx: Tx, name: string, query: string): Promise<void> {
  const earlier = await savedLists.all(tx.db, tx.ability).where('name', '=', name).executeTakeFirst()
  if (earlier) await savedLists.change(tx, await savedLists.lockForUpdate(tx, earlier.id, 'edit', null), {query})
  else await savedLists.add(tx, 'edit', {accountId: tx.actor.accountId ?? '', name, query})
}

export const savedListWithdrawal = savedLists.withdrawal({action: 'edit', version: 'none'})
