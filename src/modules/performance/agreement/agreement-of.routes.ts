// Finds the agreement that an address names, if the reader may see it.
import {type Action, can, type Deps} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {type Ctx, idParam} from '#web'
import {type Draft, draftOf} from '../indicator/indicator.actions.ts'
import {type NamedAgreement, visibleAgreement} from './agreement.store.ts'

/** @throws Refusal not-found */
export async function agreementOf(ctx: Ctx, deps: Deps): Promise<NamedAgreement> {
  return orNotFound(await visibleAgreement(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

/** The same, for readers who may also do this to it. @throws Refusal not-found, forbidden */
export async function agreementTo(ctx: Ctx, deps: Deps, action: Action<'Agreement'>): Promise<NamedAgreement> {
  const row = await agreementOf(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'Agreement', row)) throw forbidden()
  return row
}

/**
 * The draft of the agreement in the address. @throws Refusal not-found, forbidden; conflict: nothing is being drafted
 */
export async function drafted(ctx: Ctx, deps: Deps): Promise<{agreement: NamedAgreement; draft: Draft}> {
  const agreement = await agreementTo(ctx, deps, 'draft')
  const draft = await draftOf(deps.db, agreement)
  if (!draft) throw conflict('agreement.problem.notADraft')
  return {agreement: {...agreement, ...draft.agreement}, draft}
}
