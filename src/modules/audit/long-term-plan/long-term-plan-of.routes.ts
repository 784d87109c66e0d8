// Reads the long-term plan named by an address.
import {can, type Deps} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import type {Ctx, FormState} from '#web'
import type {LongTermAuditPlanTable} from '../tables.ts'
import {longTermPlans} from './long-term-audit-plan.store.ts'

/** The plan, if this reader may see it. @throws Refusal not-found */
export async function longTermPlanOf(ctx: Ctx, deps: Deps): Promise<LongTermAuditPlanTable> {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await longTermPlans.one(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

/**
 * The plan, for a form that edits its draft. Opens only for those who may submit it, but a refused form is always shown
 * again with what was typed.
 */
export async function longTermDraftOf(
  ctx: Ctx,
  deps: Deps,
  action: 'draft' | 'propose',
  formState: FormState,
): Promise<LongTermAuditPlanTable> {
  const row = await longTermPlanOf(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'LongTermAuditPlan', row)) throw forbidden()
  if (row.state !== 'draft' && formState.values === null) throw conflict('audit.problem.notADraft')
  return row
}
