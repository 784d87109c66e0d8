// Loads the fiscal year that a risk assessment page requests, and defines the form group for the chief audit
// executive's forms.
import {type Action, can, canSome, type Deps, type Subject} from '#core'
import {forbidden, notFound} from '#lib'
import {type Ctx, formGroup, panelsOf, type Routes} from '#web'
import {ownAuditUnit} from '../../own-unit.ts'
import {basisOfYear} from '../plan/planning-basis.store.ts'
import {yearIn} from '../universe/universe-forms.ts'
import {riskOfYear} from './risk-assessment.ts'

export async function requestedYear(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'RiskAssessment')) throw notFound()
  const unit = await ownAuditUnit(deps.db, ability, 'read', 'RiskAssessment')
  const year = yearIn(ctx, deps)
  return {unit, year, basis: await basisOfYear(deps.db, unit.id, year)}
}

/**
 * Loads the audit unit, year and planning criteria for a form. On submission, the unit is the one in which the user may
 * perform `action`.
 */
export async function yearOfForm<S extends Subject>(ctx: Ctx, deps: Deps, action: Action<S>, subject: S) {
  const own = ctx.method === 'POST' && {unit: await ownAuditUnit(deps.db, ctx.state.caller.ability, action, subject)}
  return {...(await requestedYear(ctx, deps)), ...own}
}

/** Loads the panels in which other modules show risk information about all agencies or one agency. */
export const riskPanels = (ctx: Ctx, deps: Deps, subject: 'RiskAssessment' | 'AuditedAgency', id: string) =>
  panelsOf(deps, ctx.state.caller, {subject, id}, ctx.state.lang)

/**
 * Builds the group of risk assessment forms that require `action` on `subject`. Each form's name is also its message
 * prefix.
 */
export const riskForms = <S extends Subject>(router: Routes, deps: Deps, action: Action<S>, subject: S) =>
  formGroup(router, deps, {
    messages: 'audit',
    keyOf: (name) => name,
    async load(ctx: Ctx) {
      const requested = await yearOfForm(ctx, deps, action, subject)
      if (!can(ctx.state.caller.ability, action, subject, requested.unit)) throw forbidden()
      return requested
    },
    above: ({year}, t) => [{label: t('audit.risk.title'), href: riskOfYear(year)}],
  })
