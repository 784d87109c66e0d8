// Loads the fiscal year that a risk assessment page requests, and defines the form group for the chief audit
// executive's forms.
import {type Action, can, canSome, type Deps, type Subject} from '#core'
import {forbidden, notFound} from '#lib'
import {type Ctx, formGroup, loadRecordPanels, type Routes} from '#web'
import {requireOwnAuditUnit} from '../../own-unit.ts'
import {loadPlanningBasis} from '../plan/planning-basis.store.ts'
import {getRequestedFiscalYear} from '../universe/universe-forms.ts'
import {riskYearPath} from './risk-assessment.ts'

export async function loadRequestedRiskYear(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'RiskAssessment')) throw notFound()
  const unit = await requireOwnAuditUnit(deps.db, ability, 'read', 'RiskAssessment')
  const year = getRequestedFiscalYear(ctx, deps)
  return {unit, year, basis: await loadPlanningBasis(deps.db, unit.id, year)}
}

/**
 * Loads the audit unit, year and planning criteria for a form. On submission, the unit is the one in which the user may
 * perform `action`.
 */
export async function loadRiskFormYear<S extends Subject>(ctx: Ctx, deps: Deps, action: Action<S>, subject: S) {
  const own = ctx.method === 'POST' && {
    unit: await requireOwnAuditUnit(deps.db, ctx.state.caller.ability, action, subject),
  }
  return {...(await loadRequestedRiskYear(ctx, deps)), ...own}
}

/** Loads the panels in which other modules show risk information about all agencies or one agency. */
export const loadRiskPanels = (
  ctx: Ctx,
  deps: Deps,
  subject: 'RiskAssessment' | 'AuditedAgency',
  id: string,
  fiscalYear: number,
) => loadRecordPanels(deps, ctx.state.caller, {subject, id, fiscalYear}, ctx.state.lang)

/**
 * Builds the group of risk assessment forms that require `action` on `subject`. Each form's name is also its message
 * prefix.
 */
export const createRiskFormGroup = <S extends Subject>(router: Routes, deps: Deps, action: Action<S>, subject: S) =>
  formGroup(router, deps, {
    messages: 'audit',
    keyOf: (name) => name,
    async load(ctx: Ctx) {
      const requested = await loadRiskFormYear(ctx, deps, action, subject)
      if (!can(ctx.state.caller.ability, action, subject, requested.unit)) throw forbidden()
      return requested
    },
    above: ({year}, t) => [{label: t('audit.risk.title'), href: riskYearPath(year)}],
  })
