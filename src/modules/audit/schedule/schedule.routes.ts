import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {officeNames, postOf} from '#services/approvals'
import {showDocument} from '#services/documents'
import {holidayCalendar} from '#services/settings'
import {fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {type Ctx, type Routes, readerOf, show} from '#web'
import {visibleAuditors} from '../auditor/auditor.store.ts'
import {hasGap, sayingGap} from '../disposal/gap.store.ts'
import {engagementYears, unopenedItems} from '../engagement/engagement-list.store.ts'
import {ownAuditUnit} from '../own-unit.ts'
import {leaveRoutes} from './leave.routes.ts'
import {leavesOf} from './leave.store.ts'
import {quartersPage} from './quarters.page.ts'
import {quartersOf} from './quarters.ts'
import {type ScheduleRead, schedulePage} from './schedule.page.ts'
import {engagementDays, engagementsToPlace, minutesByDay, plannedItems} from './schedule.store.ts'
import {scheduleSheet} from './schedule-sheet.page.ts'
import {slotRoutes} from './slot.routes.ts'
import {slotsOfYear} from './slot.store.ts'
import {schedulePath} from './slot.ts'

export function scheduleRoutes(router: Routes, deps: Deps): void {
  router.get(schedulePath, async (anyCtx) => {
    const ctx = anyCtx as Ctx
    const read = await readSchedule(ctx, deps)
    const reader = readerOf(ctx, deps)
    const since = {unitId: read.unitId, from: fiscalYearStart(read.year)}
    show(ctx, deps, 'audit/schedule/index', await sayingGap(schedulePage(read, reader), deps.db, since, reader.t))
  })
  router.get(`${schedulePath}/print`, async (anyCtx) => {
    const ctx = anyCtx as Ctx
    const read = await readSchedule(ctx, deps)
    const signer = postOf('unit-head', await officeNames(deps, deps.db, read.unitId))
    const gap = await hasGap(deps.db, {unitId: read.unitId, from: fiscalYearStart(read.year)})
    await showDocument(ctx, deps, 'audit/schedule/print', {...scheduleSheet(read, gap), signer})
  })
  router.get(`${schedulePath}/comparison`, (ctx) => showComparison(ctx, deps))
  slotRoutes(router, deps)
  leaveRoutes(router, deps)
}

/** The audit unit and year asked for. @throws Refusal not-found: the reader may not see any audit unit */
async function readRequest(ctx: Ctx, {db, clock}: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'AuditUnit')) throw notFound()
  const unit = await ownAuditUnit(db, ability, 'read', 'AuditUnit')
  const input = Number(ctx.query.year)
  const year = Number.isInteger(input) && input > 2400 && input < 2700 ? input : fiscalYearOf(clock.today())
  return {ability, unit, year, span: {fromDay: fiscalYearStart(year), toDay: fiscalYearEnd(year)}}
}

async function readSchedule(ctx: Ctx, deps: Deps): Promise<ScheduleRead & {unitName: string}> {
  const {db} = deps
  const {ability, unit, year, span} = await readRequest(ctx, deps)
  const auditors = await visibleAuditors(db, ability)
  return {
    unitId: unit.id,
    unitName: unit.name,
    year,
    years: await engagementYears(db, ability, [unit.id]),
    auditors,
    slots: await slotsOfYear(db, ability, unit.id, span),
    leaves: await leavesOf(
      db,
      auditors.map(({id}) => id),
      span,
    ),
    toPlace: await engagementsToPlace(db, ability, unit.id, year),
    unopened: await unopenedItems(db, unit.id, year),
    calendar: await holidayCalendar(db),
  }
}

async function showComparison(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability, unit, year, span} = await readRequest(ctx, deps)
  const items = await plannedItems(db, unit.id, year)
  const read = {
    year,
    years: await engagementYears(db, ability, [unit.id]),
    planId: items[0]?.planId ?? null,
    quarters: quartersOf({
      items,
      engagements: await engagementDays(db, ability, unit.id, span),
      hours: await minutesByDay(db, ability, unit.id, span),
      ...span,
    }),
  }
  const reader = readerOf(ctx, deps)
  const page = await sayingGap(quartersPage(read, reader), db, {unitId: unit.id, from: span.fromDay}, reader.t)
  show(ctx, deps, 'audit/schedule/comparison', page)
}
