// Lets the draft of an order cite the resolution that decided it. The citation is printed in the order.

import {canSome, type Deps, transact} from '#core'
import {idPattern, invalidField, notFound} from '#lib'
import {citeResolution, draftToCite} from '#modules/personnel'
import {type Ctx, callerOf, type Done, type FormState, formRoute, queryOf, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {meetingReader} from '../meeting/meeting-reading.ts'
import {citationPage} from './citation.page.ts'
import {citableResolutions} from './citation.store.ts'
import {citationForm, citedText} from './citation.ts'
import {citationPath} from './register.ts'

const atOnce = 20

export function citationRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: citationPath(':order'),
    show: (ctx, formState) => showCitation(ctx, deps, formState),
    submit: (ctx) => submitCitation(ctx, deps),
  })
}

async function requestedDraft(ctx: Ctx, deps: Deps) {
  const {order: id = ''} = ctx.params
  const order = idPattern.test(id) ? await draftToCite(deps.db, ctx.state.caller.ability, id) : undefined
  if (!order) throw notFound()
  return order
}

async function showCitation(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const order = await requestedDraft(ctx, deps)
  const reader = meetingReader(ctx, deps)
  const text = (queryOf(ctx).q ?? '').trim().slice(0, 200)
  const found = await citableResolutions(deps.db, reader.ability, {orderId: order.id, text, most: atOnce})
  const searches = canSome(reader.ability, 'read', 'Resolution')
  show(
    ctx,
    deps,
    'committee/register/cite',
    citationPage({order, found, text, searches}, formState, reader),
    formState.status,
  )
}

async function submitCitation(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await requestedDraft(ctx, deps)
  const {resolutionId, version} = readForm(citationForm, ctx.state.body)
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const wanted = {orderId: id, id: resolutionId ?? '', most: 1}
    const [row] = resolutionId === null ? [] : await citableResolutions(tx.db, tx.ability, wanted)
    if (resolutionId !== null && !row) throw invalidField('resolutionId', 'form.choiceUnknown')
    await citeResolution(tx, id, {version, cited: row ? {id: row.id, words: citedText(row)} : null})
    return `/personnel/orders/${id}`
  })
  return {location, flash: {key: 'resolutions.cite.said'}}
}
