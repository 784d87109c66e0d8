// A letter as it is kept, and the copy for the post, which alone has his name and address.

import {type Action, type Deps, transact} from '#core'
import {notFound} from '#lib'
import {showDocument, showIssued} from '#services/documents'
import {type Ctx, callerOf, type FormState, formPage, formRoute, type Routes, show, translatorFor} from '#web'
import {reasonField} from '../desk/matter-form.ts'
import {petitionerOf} from '../matter/matter.store.ts'
import {openMatter} from '../matter/opened.ts'
import {identityOf} from '../matter/petitioner.ts'
import {revealedSince, revealPetitioner} from '../petitioner/petitioner.actions.ts'
import {letterModel, tellingLetter} from './letter.ts'
import {placeAt} from './telling.form.ts'
import {hasRevealed, tellingForLetter} from './telling.store.ts'
import {copyPath, letterPath} from './telling.ts'

export function letterRoutes(router: Routes, deps: Deps): void {
  router.get(letterPath(':id', ':telling'), async (ctx) => {
    await showIssued(ctx, deps, tellingLetter, (await letterAt(ctx, deps, 'read')).id)
  })
  formRoute(router, {
    path: copyPath(':id', ':telling'),
    show: (ctx, formState) => showCopy(ctx, deps, formState),
    async submit(ctx) {
      const {matter, id} = await letterAt(ctx, deps, 'edit')
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        await revealPetitioner(tx, deps.keys, matter.id, ctx.state.body)
        return copyPath(matter.id, id)
      })
      return {location}
    },
  })
}

async function letterAt(ctx: Ctx, deps: Deps, action: Action<'Matter'>) {
  const matter = await openMatter(ctx, deps, action)
  const telling = await tellingForLetter(deps.db, String(ctx.params.telling))
  if (telling?.matterId !== matter.id) throw notFound()
  return {matter, id: telling.id}
}

async function showCopy(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {db, keys, clock} = deps
  const {matter, id} = await letterAt(ctx, deps, 'edit')
  const t = translatorFor(ctx)
  const since = revealedSince(clock.now())
  const isRevealed = !formState.values && (await hasRevealed(db, matter.id, ctx.state.caller.actor.accountId, since))
  const identity = isRevealed ? identityOf(keys, await petitionerOf(db, matter.id)) : null
  const model = identity && (await letterModel(deps, db, id))
  if (model)
    return showDocument(ctx, deps, tellingLetter.view, {
      ...model,
      to: identity.name ?? model.to,
      address: identity.address,
    })
  const place = placeAt(matter, 'telling.copy', copyPath(matter.id, id), t)
  show(
    ctx,
    deps,
    'form',
    formPage(place, [reasonField], formState, t, {reason: t('telling.copy.reason')}),
    formState.status,
  )
}
