// The pages shown for a destroyed docket. They omit its history, because the list of viewers could reveal whom it was
// about.

import {type Deps, recordReadAccess} from '#core'
import {orNotFound} from '#lib'
import {showIssuedDocument} from '#services/documents'
import {type Ctx, show, translatorFor} from '#web'
import {docketCrumbs} from '../docket/docket.page.ts'
import {dockets} from '../docket/docket.store.ts'
import {docketStepPath} from '../docket/docket.ts'
import {issuedStepDocumentTemplate} from '../step/issued-paper.ts'
import {findDestroyedDocket, listDestroyedDocketOrders} from './disposable.store.ts'

async function loadDestroyedDocket({state: {caller}, params}: Ctx, {db}: Deps) {
  const docket = await findDestroyedDocket(db, caller.ability, String(params.id))
  return docket && {docket, orders: await listDestroyedDocketOrders(db, caller.ability, docket.id)}
}

/**
 * Shows a destroyed docket's page, which lists its retained orders.
 * @returns false unless the docket in the URL was destroyed
 */
export async function showDestroyedDocket(ctx: Ctx, deps: Deps): Promise<boolean> {
  const left = await loadDestroyedDocket(ctx, deps)
  const t = translatorFor(ctx)
  if (!left) return false
  const {id, reference, destroyedOn} = left.docket
  show(ctx, deps, 'integrity/docket/destroyed', {
    id,
    destroyedOn,
    title: `${t('docket.one')} ${reference}`,
    crumbs: docketCrumbs(left.docket, t).map((crumb, at) => (at === 0 ? crumb : {...crumb, href: null})),
    items: left.orders.map(({id: stepId, kind, letter, onDay}) => ({
      href: `${docketStepPath(id, stepId)}/paper`,
      name: t(`docket.step.${kind}`),
      letter,
      onDay,
    })),
    empty: {why: t('docket.destroyed.nothing'), todo: null, action: null},
  })
  return true
}

/**
 * Shows a retained order of a destroyed docket.
 * @returns false unless the docket in the URL was destroyed
 * @throws Refusal not-found
 */
export async function showOrderOfDestroyedDocket(ctx: Ctx, deps: Deps): Promise<boolean> {
  const left = await loadDestroyedDocket(ctx, deps)
  if (!left) return false
  const order = orNotFound(left.orders.find(({id}) => id === ctx.params.step))
  const seen = {after: {step: order.kind}}
  await recordReadAccess(deps, ctx.state.caller, async (tx) => dockets.tell(tx, left.docket, 'viewed', seen))
  await showIssuedDocument(ctx, deps, issuedStepDocumentTemplate, order.id)
  return true
}
