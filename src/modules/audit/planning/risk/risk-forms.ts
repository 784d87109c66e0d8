// The year that a page of the risk assessment is about, and what the forms of the unit's head share.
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

/** The same for a form, which is sent to the unit for which its sender may do this. */
export async function yearOfForm<S extends Subject>(ctx: Ctx, deps: Deps, action: Action<S>, subject: S) {
  const own = ctx.method === 'POST' && {unit: await ownAuditUnit(deps.db, ctx.state.caller.ability, action, subject)}
  return {...(await requestedYear(ctx, deps)), ...own}
}

/** What other modules know of the risks of all agencies, or of one. */
export const riskPanels = (ctx: Ctx, deps: Deps, subject: 'RiskAssessment' | 'AuditedAgency', id: string) =>
  panelsOf(deps, ctx.state.caller, {subject, id}, ctx.state.lang)

/** The forms of those who may do this. The name of each is the prefix of its messages. */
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
