import {can, type Deps} from '#core'
import {searchText} from '#thai'
import {type Ctx, type FormState, formGroup, queryOf, type Routes, readerOf} from '#web'
import {agenciesById} from '../../agencies.ts'
import {auditYearOf, auditYears} from '../../audit-year.store.ts'
import type {AuditableTable} from '../../tables.ts'
import {yearField} from '../universe/auditable.fields.ts'
import {auditablesOfYear} from '../universe/auditable.store.ts'
import {opinionsOfYear} from './risk-assessment.store.ts'
import {gridPath} from './risk-assessment.ts'
import {type requestedYear, riskPanels, yearOfForm} from './risk-forms.ts'
import {scoreGrid} from './risk-grid.actions.ts'
import {gridPage} from './risk-grid.page.ts'
import {differing, type GridFilter, gridPageSize, gridPathOf, readGridFilter, thingsSent} from './risk-grid.ts'
import {groundsOf} from './risk-grounds.store.ts'

export function riskGridRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'risk'})('grid', {
    path: gridPath,
    load: (ctx) => yearOfForm(ctx, deps, 'draft', 'Auditable'),
    fields: yearField,
    view: 'audit/risk/grid',
    model: (requested, {state}, ctx) => gridModel(ctx, deps, requested, state),
    // The action reads the rows itself, by the scale of the locked year, and skips those that were left empty.
    async run(tx, {unit}, {year}, {ctx}) {
      const {body} = ctx.state
      await scoreGrid(tx, unit.id, year, body)
      return readGridFilter({...queryOf(ctx), ...(typeof body.after === 'string' && {after: body.after})})
    },
    redirect: (filter, {year}) => gridPathOf(year, filter),
    flash: ({thing}) => (thing === '' ? 'audit.said.scored' : null),
  })
}

type Requested = Awaited<ReturnType<typeof requestedYear>>

async function gridModel(ctx: Ctx, deps: Deps, {unit, year, basis}: Requested, formState: FormState) {
  const {db} = deps
  const {ability, actor} = ctx.state.caller
  const filter = readGridFilter(queryOf(ctx))
  const years = await auditYears(db, unit.id)
  const things = await auditablesOfYear(db, unit.id, year)
  const opinions = await opinionsOfYear(db, unit.id, year)
  const agencies = await agenciesById(db, ability)
  const views: Record<GridFilter['show'], (thing: AuditableTable) => boolean> = {
    all: () => true,
    mine: ({id}) => !opinions.get(id)?.some(({accountId}) => accountId === actor.accountId),
    none: ({risk}) => risk === null,
    differs: ({id}) => differing(opinions.get(id) ?? []).length > 0,
  }
  const sought = filter.q.split(/\s+/).map((word) => searchText(word))
  const isSought = ({name, agencyId}: AuditableTable) =>
    filter.q === '' || sought.every((word) => searchText(name, agencies.get(agencyId)?.name ?? '').includes(word))
  const found = things
    .slice(things.findIndex(({id}) => id === filter.after) + 1)
    .filter((thing) => (filter.thing ? thing.id === filter.thing : views[filter.show](thing) && isSought(thing)))
  // a refused grid comes back with the rows that were sent, whatever the filter finds by now
  const sent = formState.values && new Set(thingsSent(formState.values))
  const shown = sent ? things.filter(({id}) => sent.has(id)) : found.slice(0, gridPageSize)
  const grid = {
    assessment: auditYearOf(years, unit.id, year),
    years: years.map(({fiscalYear}) => fiscalYear),
    basis,
    filter,
    rows: await groundsOf(db, {unitId: unit.id, fiscalYear: year, scale: basis.scale, things}, shown),
    more: found.length > gridPageSize,
    countOf: (view: GridFilter['show']) => things.filter(views[view]).length,
    opinions,
    agencies,
    scorer: can(ability, 'draft', 'Auditable', {unitId: unit.id}) ? actor.accountId : null,
  }
  const panels = await riskPanels(ctx, deps, 'RiskAssessment', unit.id)
  return {...gridPage(grid, formState, readerOf(ctx, deps)), panels}
}
