import {canSome, type Deps} from '#core'
import {notFound, pluckIds} from '#lib'
import {isAfterLastServiceDay, loadFormerUnitNames, loadLastServiceDayLookup} from '#modules/personnel'
import {holidayCalendar} from '#services/settings'
import {fiscalYearOf} from '#thai'
import type {Ctx} from '#web'
import {choiceFilter, readFilters, readYearFilter} from '#web/fields'
import {listEngagementFiscalYears, listUnopenedPlanItems} from '../../fieldwork/engagement/engagement-list.store.ts'
import {trimSlotsAtDeparture} from '../../fieldwork/team/departure.store.ts'
import {requireOwnAuditUnit} from '../../own-unit.ts'
import {listAuditorsInPeriod, visibleAuditors} from '../auditor/auditor.store.ts'
import type {ScheduleData} from './schedule.page.ts'
import {listAuditorAbsences, listSchedulableEngagements} from './schedule.store.ts'
import {listUnitSlots} from './slot.store.ts'
import {fiscalYearSpan, listFiscalYearMonths} from './working-time.ts'

/**
 * Resolves the user's audit unit and the requested fiscal year.
 * @throws Refusal not-found: the user may not see any audit unit
 */
export async function resolveScheduleRequest(ctx: Ctx, {db, clock}: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'AuditUnit')) throw notFound()
  const unit = await requireOwnAuditUnit(db, ability, 'read', 'AuditUnit')
  const year = readYearFilter(ctx.query) ?? fiscalYearOf(clock.today())
  if (ctx.method === 'GET')
    readFilters(ctx.query, {
      month: choiceFilter(listFiscalYearMonths(year).map(({key}) => key)),
      by: choiceFilter(['auditor', 'agency']),
      view: choiceFilter(['timeline', 'table']),
    })
  return {ability, unit, year, span: fiscalYearSpan(year)}
}

export async function readSchedule(ctx: Ctx, deps: Deps): Promise<ScheduleData & {unitName: string}> {
  const {db} = deps
  const {ability, unit, year, span} = await resolveScheduleRequest(ctx, deps)
  const isOver = span.toDay < deps.clock.today()
  const posted = await (isOver ? listAuditorsInPeriod(db, ability, unit.id, span) : visibleAuditors(db, ability))
  const storedSlots = await listUnitSlots(db, ability, unit.id, span, deps.clock.today())
  const lastDayOf = await loadLastServiceDayLookup(db, [
    ...pluckIds(posted),
    ...storedSlots.map(({officialId}) => officialId),
  ])
  const auditors = posted.filter(({id, unitId}) => !isAfterLastServiceDay(lastDayOf(id, unitId), span.fromDay))
  return {
    unitId: unit.id,
    unitName: (isOver && (await loadFormerUnitNames(db, [unit.id], span.toDay)).get(unit.id)) || unit.name,
    year,
    years: await listEngagementFiscalYears(db, ability, [unit.id]),
    auditors,
    lastDayOf,
    storedSlots,
    slots: (await trimSlotsAtDeparture(db, unit.id, storedSlots, lastDayOf)).filter(({toDay}) => toDay >= span.fromDay),
    leaves: await listAuditorAbsences(db, pluckIds(auditors), span),
    toPlace: await listSchedulableEngagements(db, ability, unit.id, year, deps.clock.today()),
    unopened: await listUnopenedPlanItems(db, unit.id, year),
    calendar: await holidayCalendar(db),
  }
}
