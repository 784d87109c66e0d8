import {can, type Deps, transact} from '#core'
import {searchText} from '#thai'
import {type Ctx, callerOf, type Done, type FormState, formRoute, queryOf, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {agenciesById} from '../agencies.ts'
import {auditYearOf, auditYears} from '../audit-year.store.ts'
import {ownAuditUnit} from '../own-unit.ts'
import {readerOf} from '../reader.ts'
import type {AuditableTable} from '../tables.ts'
import {auditablesOfYear} from '../universe/auditable.store.ts'
import {yearForm} from '../universe/auditable.ts'
import {requestedYear, riskPanels} from './risk-assessment.routes.ts'
import {opinionsOfYear} from './risk-assessment.store.ts'
import {gridPath} from './risk-assessment.ts'
import {scoreGrid} from './risk-grid.actions.ts'
import {gridPage} from './risk-grid.page.ts'
import {differing, type GridFilter, gridPageSize, gridPathOf, readGridFilter, thingsSent} from './risk-grid.ts'
import {groundsOf} from './risk-grounds.store.ts'

export function riskGridRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: gridPath,
    show: (ctx, formState) => showGrid(ctx, deps, formState),
    submit: (ctx) => submitGrid(ctx, deps),
  })
}

async function showGrid(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {db} = deps
  const {ability, actor} = ctx.state.caller
  const {unit, year, basis} = await requestedYear(ctx, deps)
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
  const read = {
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
  show(ctx, deps, 'audit/risk/grid', {...gridPage(read, formState, readerOf(ctx, deps)), panels}, formState.status)
}

async function submitGrid(ctx: Ctx, deps: Deps): Promise<Done> {
  const {body} = ctx.state
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'draft', 'Auditable')
  const {year} = readForm(yearForm, body)
  const filter = readGridFilter({...queryOf(ctx), ...(typeof body.after === 'string' && {after: body.after})})
  await transact(deps, callerOf(ctx), (tx) => scoreGrid(tx, unit.id, year, body))
  return {location: gridPathOf(year, filter), ...(filter.thing === '' && {flash: {key: 'audit.said.scored'}})}
}
