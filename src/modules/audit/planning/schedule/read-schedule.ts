import {canSome, type Deps} from '#core'
import {idsOf, notFound} from '#lib'
import {isGoneOn, lastDays} from '#modules/personnel'
import {holidayCalendar} from '#services/settings'
import {fiscalYearOf} from '#thai'
import type {Ctx} from '#web'
import {engagementYears, unopenedItems} from '../../fieldwork/engagement/engagement-list.store.ts'
import {staffedSlots} from '../../fieldwork/team/departure.store.ts'
import {ownAuditUnit} from '../../own-unit.ts'
import {visibleAuditors} from '../auditor/auditor.store.ts'
import type {ScheduleRead} from './schedule.page.ts'
import {engagementsToPlace, leavesOf} from './schedule.store.ts'
import {slotsOfYear} from './slot.store.ts'
import {spanOfYear} from './working-time.ts'

/**
 * Resolves the user's audit unit and the requested fiscal year.
 * @throws Refusal not-found: the user may not see any audit unit
 */
export async function readRequest(ctx: Ctx, {db, clock}: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'AuditUnit')) throw notFound()
  const unit = await ownAuditUnit(db, ability, 'read', 'AuditUnit')
  const input = Number(ctx.query.year)
  const year = Number.isInteger(input) && input > 2400 && input < 2700 ? input : fiscalYearOf(clock.today())
  return {ability, unit, year, span: spanOfYear(year)}
}

export async function readSchedule(ctx: Ctx, deps: Deps): Promise<ScheduleRead & {unitName: string}> {
  const {db} = deps
  const {ability, unit, year, span} = await readRequest(ctx, deps)
  const posted = await visibleAuditors(db, ability)
  const storedSlots = await slotsOfYear(db, ability, unit.id, span)
  const lastDayOf = await lastDays(db, [...idsOf(posted), ...storedSlots.map(({officialId}) => officialId)])
  const auditors = posted.filter(({id, unitId}) => !isGoneOn(lastDayOf(id, unitId), span.fromDay))
  return {
    unitId: unit.id,
    unitName: unit.name,
    year,
    years: await engagementYears(db, ability, [unit.id]),
    auditors,
    lastDayOf,
    storedSlots,
    slots: (await staffedSlots(db, unit.id, storedSlots, lastDayOf)).filter(({toDay}) => toDay >= span.fromDay),
    leaves: await leavesOf(db, idsOf(auditors), span),
    toPlace: await engagementsToPlace(db, ability, unit.id, year, deps.clock.today()),
    unopened: await unopenedItems(db, unit.id, year),
    calendar: await holidayCalendar(db),
  }
}
