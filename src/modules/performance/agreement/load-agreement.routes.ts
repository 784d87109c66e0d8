// Loads the agreement identified in a request's URL, and checks the user's permission.
import {type Action, can, type Deps} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {type Ctx, idParam} from '#web'
import {type AgreementDraft, findAgreementDraft} from '../indicator/indicator.actions.ts'
import {type AgreementWithUnitName, findVisibleAgreement} from './agreement.store.ts'

/**
 * Loads the agreement identified in the URL.
 * @throws Refusal not-found if the user may not read it.
 */
export async function loadRequestedAgreement(ctx: Ctx, deps: Deps): Promise<AgreementWithUnitName> {
  return orNotFound(await findVisibleAgreement(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

/**
 * Loads the agreement identified in the URL, and checks that the user may perform `action` on it.
 * @throws Refusal not-found or forbidden.
 */
export async function loadAgreementForAction(
  ctx: Ctx,
  deps: Deps,
  action: Action<'Agreement'>,
): Promise<AgreementWithUnitName> {
  const row = await loadRequestedAgreement(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'Agreement', row)) throw forbidden()
  return row
}

/**
 * Loads the agreement identified in the URL with its current draft.
 * @throws Refusal not-found or forbidden; conflict if nothing is being drafted.
 */
export async function loadAgreementWithDraft(
  ctx: Ctx,
  deps: Deps,
): Promise<{agreement: AgreementWithUnitName; draft: AgreementDraft}> {
  const agreement = await loadAgreementForAction(ctx, deps, 'draft')
  const draft = await findAgreementDraft(deps.db, agreement)
  if (!draft) throw conflict('agreement.problem.notADraft')
  return {agreement: {...agreement, ...draft.agreement}, draft}
}
