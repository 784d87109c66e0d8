import {can, canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {listRoutes} from '#services/lists'
import {type Ctx, queryOf, type Routes, readerOf, translatorFor} from '#web'
import {agenciesById, auditUnitIds} from '../../agencies.ts'
import {ownAuditUnits} from '../../own-unit.ts'
import {visibleAuditors} from '../../planning/auditor/auditor.store.ts'
import {engagementsPath} from './engagement.ts'
import {engagementYears, listEngagements, unopenedItems, yearsBeside} from './engagement-list.store.ts'
import {engagementFilters, engagementsPage, pageSize, readEngagementFilter} from './engagements.page.ts'

export function engagementListRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: engagementsPath,
    view: 'audit/engagement/index',
    page: (ctx) => loadPage(ctx, deps),
    filters: (ctx) => loadFilters(ctx, deps),
  })
}

/** The filter of the list. A peer from outside sees every engagement he was asked to review, whatever its year. */
async function requestedEngagements(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Engagement')) throw notFound()
  const [unit] = await ownAuditUnits(db, ability, 'read', 'Engagement')
  const unitIds = (await auditUnitIds(db, ability)).filter((unitId) => can(ability, 'read', 'Engagement', {unitId}))
  const {filter, before} = readEngagementFilter(queryOf(ctx), deps.clock.today())
  if (!unit && ctx.query.year === undefined)
    filter.year = (await engagementYears(db, ability, unitIds))[0] ?? filter.year
  return {unit, unitIds, filter, before}
}

async function loadPage(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {ability, actor} = ctx.state.caller
  const {unit, unitIds, filter, before} = await requestedEngagements(ctx, deps)
  const planning = unit?.id ?? null
  const rows = await listEngagements(db, ability, unitIds, filter, {before, limit: pageSize + 1, planning})
  const [first] = rows
  const read = {
    filter,
    before,
    rows,
    agencies: await agenciesById(db, ability),
    years: first ? yearsBeside(first) : await engagementYears(db, ability, unitIds),
    outside: !unit,
    unopened: unit && first?.unopened !== 0 ? await unopenedItems(db, unit.id, filter.year) : [],
    leads: unit !== undefined && can(ability, 'lead', 'Engagement', unit),
    auditors: unit && filter.officialId !== undefined ? await visibleAuditors(db, ability) : [],
    ownId: actor.officialId,
  }
  return engagementsPage(read, readerOf(ctx, deps))
}

async function loadFilters(ctx: Ctx, deps: Deps) {
  const {ability, actor} = ctx.state.caller
  const {unit, filter} = await requestedEngagements(ctx, deps)
  const auditors = unit ? await visibleAuditors(deps.db, ability) : []
  const read = {filter, auditors, ownId: actor.officialId}
  return engagementFilters(read, translatorFor(ctx))
}
