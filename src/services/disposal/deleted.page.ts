import {can, type Deps, type Subject} from '#core'
import {codeOf, notFound} from '#lib'
import type {Crumb, Ctx} from '#web'
import {deletedById} from './deleted.store.ts'
import {showDestroyed} from './destroyed.page.ts'

/**
 * For a URL whose record is missing. A deleted record's owner is no longer known, so the deletion is shown only to
 * those who may read all of its kind in the province.
 * @throws Refusal not-found
 */
export async function showDeleted(ctx: Ctx, deps: Deps, subject: Subject, above: Crumb): Promise<void> {
  const row = await deletedById(deps.db, subject, String(ctx.params.id))
  if (!row || !can(ctx.state.caller.ability, 'read', subject, {unitId: row.unitId})) throw notFound()
  const {id, destroyedOn} = row
  await showDestroyed(ctx, deps, {subject, id, title: `${above.label} ${codeOf(id)}`, above: [above], destroyedOn})
}
