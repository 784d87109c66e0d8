// The form groups of the audit universe: one for forms about a whole year, and one for forms about a single auditable
// area.
import {can, type Deps, type Translate} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {fiscalYearOf} from '#thai'
import {type Ctx, formGroup, idParam, type Routes} from '#web'
import {requireOwnAuditUnit} from '../../own-unit.ts'
import {findRiskAssessment} from '../risk/risk-assessment.store.ts'
import {type AuditableRow, visibleAuditable} from './auditable.store.ts'
import {auditablePath, readUniverseFilter, universeYearPath} from './auditable.ts'

export type UniverseYear = {unitId: string; fiscalYear: number}

/** Returns the fiscal year from the form body or query string, or else the current fiscal year. */
export const getRequestedFiscalYear = (ctx: Ctx, {clock}: Deps): number =>
  readUniverseFilter({year: ctx.state.body.year ?? ctx.query.year}, fiscalYearOf(clock.today())).year

export const universeCrumbs = ({fiscalYear}: {fiscalYear: number}, t: Translate) => [
  {label: t('audit.universe.title'), href: universeYearPath(fiscalYear)},
]

/** Loads the auditable area whose ID is in the URL, if the user may see it. */
export async function loadRequestedAuditable(ctx: Ctx, deps: Deps): Promise<AuditableRow> {
  return orNotFound(await visibleAuditable(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

/**
 * Asserts that the year's audit universe can still be edited.
 * @throws Refusal conflict: the year was frozen when its plan was submitted
 */
export async function assertUniverseNotFrozen({db}: Deps, {unitId, fiscalYear}: UniverseYear): Promise<void> {
  if ((await findRiskAssessment(db, unitId, fiscalYear))?.frozenAt) throw conflict('audit.problem.frozen')
}

export const createUniverseYearFormGroup = (router: Routes, deps: Deps) =>
  formGroup<UniverseYear>(router, deps, {
    messages: 'audit',
    keyOf: (name) => `audit.${name}`,
    async load(ctx) {
      const unit = await requireOwnAuditUnit(deps.db, ctx.state.caller.ability, 'draft', 'Auditable')
      return {unitId: unit.id, fiscalYear: getRequestedFiscalYear(ctx, deps)}
    },
    above: universeCrumbs,
  })

export const createAuditableAreaFormGroup = (router: Routes, deps: Deps) =>
  formGroup<AuditableRow>(router, deps, {
    messages: 'audit',
    keyOf: (name) => name,
    async load(ctx) {
      const row = await loadRequestedAuditable(ctx, deps)
      if (!can(ctx.state.caller.ability, 'draft', 'Auditable', row)) throw forbidden()
      return row
    },
    above: (row, t) => [...universeCrumbs(row, t), {label: row.name, href: auditablePath(row.id)}],
  })
