// A letter as it is kept, and the copy for the post, which alone has his name and address.

import type {Action, Deps} from '#core'
import {notFound} from '#lib'
import {showDocument, showIssued} from '#services/documents'
import {type Ctx, type Routes, translatorFor} from '#web'
import {leadAbout, matterForms, reasonField} from '../desk/matter-form.ts'
import {petitionerOf} from '../matter/matter.store.ts'
import {openMatter} from '../matter/opened.ts'
import {identityOf} from '../matter/petitioner.ts'
import {revealedSince, revealPetitioner} from '../petitioner/petitioner.actions.ts'
import {letterModel, tellingLetter} from './letter.ts'
import {hasRevealed, tellingForLetter} from './telling.store.ts'
import {copyPath, letterPath} from './telling.ts'

export function letterRoutes(router: Routes, deps: Deps): void {
  router.get(letterPath(':id', ':telling'), async (ctx) => {
    const {tellingId, withdrawnOn} = await letterAt(ctx, deps, 'read')
    const since = withdrawnOn ? [{text: translatorFor(ctx)('matter.kind.mistaken'), href: null}] : []
    await showIssued(ctx, deps, tellingLetter, tellingId, {since})
  })
  router.get(copyPath(':id', ':telling'), async (ctx, next) => (await showCopy(ctx, deps)) || next())
  matterForms(
    router,
    deps,
    'desk',
  )('telling.copy', {
    path: copyPath(':id', ':telling'),
    load: (ctx) => letterAt(ctx, deps, 'edit'),
    fields: {reason: reasonField},
    values: (_, ctx) => ({reason: translatorFor(ctx)('telling.copy.reason')}),
    version: ({version}) => version,
    page: leadAbout('telling.copy'),
    run: (tx, {id}, input) => revealPetitioner(tx, deps.keys, id, input),
    redirect: (_, {id, tellingId}) => copyPath(id, tellingId),
    flash: null,
  })
}

async function letterAt(ctx: Ctx, deps: Deps, action: Action<'Matter'>) {
  const matter = await openMatter(ctx, deps, action)
  const telling = await tellingForLetter(deps.db, String(ctx.params.telling))
  if (telling?.matterId !== matter.id || (telling.withdrawnOn && action === 'edit')) throw notFound()
  return {...matter, tellingId: telling.id, withdrawnOn: telling.withdrawnOn}
}

/** In place of the form. @returns false unless he has just given his reason */
async function showCopy(ctx: Ctx, deps: Deps): Promise<boolean> {
  const {db, keys, clock} = deps
  const {id, tellingId} = await letterAt(ctx, deps, 'edit')
  const isRevealed = await hasRevealed(db, id, ctx.state.caller.actor.accountId, revealedSince(clock.now()))
  const identity = isRevealed ? identityOf(keys, await petitionerOf(db, id)) : null
  const model = identity && (await letterModel(deps, db, tellingId))
  if (!model) return false
  await showDocument(ctx, deps, tellingLetter.view, {
    ...model,
    to: identity.name ?? model.to,
    address: identity.address,
  })
  return true
}
