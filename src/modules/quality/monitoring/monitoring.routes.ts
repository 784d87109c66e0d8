import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {type AuditUnit, addDestroyedDataNotice, requireOwnAuditUnit} from '#modules/audit'
import {type Ctx, getPageViewerContext, type Routes, show} from '#web'
import {evidenceSubject} from '../evidence/evidence.ts'
import {loadConformanceCheckInputs} from '../readiness/read-readiness.ts'
import {type MonitoredQuarter, monitoringPage, quarterPage} from './monitoring.page.ts'
import {monitoringPath} from './monitoring.ts'
import {listRecentQuarters, parseQuarterId, type Quarter} from './quarter.ts'

/** How many quarters the charts show: two fiscal years. */
const quartersShown = 8

export function monitoringRoutes(router: Routes, deps: Deps): void {
  router.get(monitoringPath, (ctx) => showMonitoring(ctx, deps))
  router.get(`${monitoringPath}/:quarter`, (ctx) => showQuarter(ctx, deps))
}

async function showMonitoring(ctx: Ctx, deps: Deps): Promise<void> {
  const unit = await requireAuditUnit(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const read = await loadQuarters(deps, unit.id, listRecentQuarters(reader.today, quartersShown))
  show(ctx, deps, 'quality/monitoring/index', monitoringPage(read, reader))
}

async function showQuarter(ctx: Ctx, deps: Deps): Promise<void> {
  const unit = await requireAuditUnit(ctx, deps)
  const reader = getPageViewerContext(ctx, deps)
  const quarter = parseQuarterId(String(ctx.params.quarter), reader.today)
  const [read] = quarter ? await loadQuarters(deps, unit.id, [quarter]) : []
  if (!read) throw notFound()
  const page = quarterPage(read, listRecentQuarters(reader.today, quartersShown), reader)
  show(
    ctx,
    deps,
    'quality/monitoring/quarter',
    await addDestroyedDataNotice(page, deps.db, {unitId: unit.id, from: read.quarter.from}, reader.t),
  )
}

/**
 * Loads the user's audit unit.
 * @throws Refusal not-found when the user may not read the unit's quality evidence
 */
async function requireAuditUnit(ctx: Ctx, {db}: Deps): Promise<AuditUnit> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', evidenceSubject)) throw notFound()
  return requireOwnAuditUnit(db, ability, 'read', evidenceSubject)
}

/** Loads the records of each quarter. The current quarter is read up to today. */
async function loadQuarters(deps: Deps, unitId: string, quarters: readonly Quarter[]): Promise<MonitoredQuarter[]> {
  const today = deps.clock.today()
  const spans = quarters.map(({from, to}) => ({from, to: to < today ? to : today}))
  const grounds = await loadConformanceCheckInputs(deps, unitId, spans)
  return quarters.flatMap((quarter, at) => (grounds[at] ? [{quarter, grounds: grounds[at]}] : []))
}
