// What the forms of the universe share: those of a whole year, and those of one thing.
import {can, type Deps, type Translate} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {fiscalYearOf} from '#thai'
import {type Ctx, formGroup, idParam, type Routes} from '#web'
import {ownAuditUnit} from '../../own-unit.ts'
import {assessmentOf} from '../risk/risk-assessment.store.ts'
import {type AuditableRow, visibleAuditable} from './auditable.store.ts'
import {auditablePath, readUniverseFilter, universeOf} from './auditable.ts'

export type OfYear = {unitId: string; fiscalYear: number}

/** The year that the form or the address names; otherwise this one. */
export const yearIn = (ctx: Ctx, {clock}: Deps): number =>
  readUniverseFilter({...ctx.query, ...ctx.state.body}, fiscalYearOf(clock.today())).year

export const aboveYear = ({fiscalYear}: {fiscalYear: number}, t: Translate) => [
  {label: t('audit.universe.title'), href: universeOf(fiscalYear)},
]

/** The thing named by the address, if this reader may see it. */
export async function auditableOf(ctx: Ctx, deps: Deps): Promise<AuditableRow> {
  return orNotFound(await visibleAuditable(deps.db, ctx.state.caller.ability, idParam(ctx)))
}

/** @throws Refusal conflict: the plan of the year is proposed */
export async function assertYearOpen({db}: Deps, {unitId, fiscalYear}: OfYear): Promise<void> {
  if ((await assessmentOf(db, unitId, fiscalYear))?.frozenAt) throw conflict('audit.problem.frozen')
}

export const yearForms = (router: Routes, deps: Deps) =>
  formGroup<OfYear>(router, deps, {
    messages: 'audit',
    keyOf: (name) => `audit.${name}`,
    async load(ctx) {
      const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'draft', 'Auditable')
      return {unitId: unit.id, fiscalYear: yearIn(ctx, deps)}
    },
    above: aboveYear,
  })

export const auditableForms = (router: Routes, deps: Deps) =>
  formGroup<AuditableRow>(router, deps, {
    messages: 'audit',
    keyOf: (name) => name,
    async load(ctx) {
      const row = await auditableOf(ctx, deps)
      if (!can(ctx.state.caller.ability, 'draft', 'Auditable', row)) throw forbidden()
      return row
    },
    above: (row, t) => [...aboveYear(row, t), {label: row.name, href: auditablePath(row.id)}],
  })
