import type {Role, Tx} from '#core'
import {invalidField} from '#lib'
import {savedViews} from '#services/lists'

type View = {name: string; path: string; query: string; sharedWith: Role | null}

const findOwnView = (tx: Tx, name: string) =>
  savedViews
    .all(tx.db, tx.ability)
    .where('accountId', '=', tx.actor.accountId ?? '')
    .where('name', '=', name)
    .executeTakeFirst()

/**
 * Saves a view of a list. It replaces the user's view of the same name, which is how a view's filters are changed.
 * @throws Refusal forbidden; invalid if that view is of another list, or would no longer be shared
 */
export async function saveView(tx: Tx, view: View): Promise<string> {
  const earlier = await findOwnView(tx, view.name)
  if (!earlier) return savedViews.add(tx, 'edit', {...view, accountId: tx.actor.accountId ?? ''})
  if (earlier.path !== view.path) throw invalidField('name', 'savedList.nameInUse')
  if (earlier.sharedWith && !view.sharedWith) throw invalidField('sharedWith', 'savedList.isShared')
  await savedViews.change(tx, await savedViews.lockForUpdate(tx, earlier.id, 'edit', null), view)
  return earlier.id
}

/** @throws Refusal not-found, forbidden; invalid if the user has another view of this name */
export async function changeSavedView(tx: Tx, id: string, input: Pick<View, 'name' | 'sharedWith'>): Promise<void> {
  const view = await savedViews.lockForUpdate(tx, id, 'edit', null)
  const namesake = await findOwnView(tx, input.name)
  if (namesake && namesake.id !== id) throw invalidField('name', 'savedList.nameInUse')
  await savedViews.change(tx, view, input)
}

export const savedViewWithdrawal = savedViews.withdrawal({action: 'edit', version: 'none'})
