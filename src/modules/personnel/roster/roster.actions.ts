import type {Tx} from '#core'
import {savedRosterLists} from './roster.ts'

/**
 * Saves a roster's columns and filters for the user, replacing any saved list with the same name.
 * @throws Refusal `forbidden`
 */
export async function saveRosterList(tx: Tx, name: string, query: string): Promise<void> {
  const earlier = await savedRosterLists.all(tx.db, tx.ability).where('name', '=', name).executeTakeFirst()
  if (earlier)
    await savedRosterLists.change(tx, await savedRosterLists.lockForUpdate(tx, earlier.id, 'edit', null), {query})
  else await savedRosterLists.add(tx, 'edit', {accountId: tx.actor.accountId ?? '', name, query})
}

export const savedRosterListWithdrawal = savedRosterLists.withdrawal({action: 'edit', version: 'none'})
