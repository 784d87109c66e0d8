import {canSome, type Parts} from '#core'
import {notFound} from '#lib'
import {type AuditUnit, ownAuditUnit, readerOf, sayingGap} from '#modules/audit'
import {type Ctx, type Routes, show} from '#web'
import {evidenceSubject} from '../evidence/evidence.ts'
import {readGrounds} from '../readiness/read-readiness.ts'
import {monitoringPage, type QuarterRead} from './monitoring.page.ts'
import {monitoringAddress} from './monitoring.ts'
import {quarterPage} from './quarter.page.ts'
import {type Quarter, quarterNamed, quartersUntil} from './quarter.ts'

/** Two fiscal years. */
const quartersShown = 8

export function monitoringRoutes(router: Routes, parts: Parts): void {
  router.get(monitoringAddress, (ctx) => showMonitoring(ctx as Ctx, parts))
  router.get(`${monitoringAddress}/:quarter`, (ctx) => showQuarter(ctx as Ctx, parts))
}

async function showMonitoring(ctx: Ctx, parts: Parts): Promise<void> {
  const unit = await unitFor(ctx, parts)
  const reader = readerOf(ctx, parts)
  const read = await quartersRead(parts, unit.id, quartersUntil(reader.today, quartersShown))
  show(ctx, parts, 'quality/monitoring/index', monitoringPage(read, reader))
}

async function showQuarter(ctx: Ctx, parts: Parts): Promise<void> {
  const unit = await unitFor(ctx, parts)
  const reader = readerOf(ctx, parts)
  const quarter = quarterNamed(String(ctx.params.quarter), reader.today)
  const [read] = quarter ? await quartersRead(parts, unit.id, [quarter]) : []
  if (!read) throw notFound()
  const page = quarterPage(read, quartersUntil(reader.today, quartersShown), reader)
  show(
    ctx,
    parts,
    'quality/monitoring/quarter',
    await sayingGap(page, parts.db, {unitId: unit.id, from: read.quarter.from}, reader.t),
  )
}

/** @throws Refusal not-found when the reader may not see how the unit works */
async function unitFor(ctx: Ctx, {db}: Parts): Promise<AuditUnit> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', evidenceSubject)) throw notFound()
  return ownAuditUnit(db, ability, 'read', evidenceSubject)
}

/** The records of each quarter; of the present one, up to today. */
async function quartersRead(parts: Parts, unitId: string, quarters: readonly Quarter[]): Promise<QuarterRead[]> {
  const today = parts.clock.today()
  const spans = quarters.map(({from, to}) => ({from, to: to < today ? to : today}))
  const grounds = await readGrounds(parts, unitId, spans)
  return quarters.flatMap((quarter, at) => (grounds[at] ? [{quarter, grounds: grounds[at]}] : []))
}
