import {type Deps, translator} from '#core'
import type {RuleRecord, RuleSubject, Subject} from '#core/rules'
import {isSettingStored, listDisabledModules} from '#services/settings'
import {addDays, addMonths, addYears, type Day} from '#thai'
import {loadCheckState} from '../check.store.ts'
import {loadRuleDeadlines} from '../number-in-force.ts'
import {loadRecordKeepingStartDates} from '../records-begin.ts'
import {selectPartiesResponsibleForDuty} from './calendar-duty.store.ts'
import {
  type CalendarDuty,
  type DutyPeriod,
  dutyPeriodId,
  dutyPeriodOnDate,
  getCalendarDutyRecordDate,
  isRowInPeriod,
} from './calendar-duty.ts'
import {openAfterRecordedAct} from './intervals.ts'

/**
 * How many months in advance a period is checked, for duties that are due before their period begins, such as the audit
 * plan.
 */
const monthsAhead = 3

/**
 * Returns how many days before its due date a duty appears on the Today page: ten for each month of its period, and at
 * most 60.
 */
export const calculateDutyReminderDays = (months = 12) => Math.min(10 * months, 60)

const periodKeys: Record<number, string> = {1: 'calendarDuty.month', 3: 'calendarDuty.quarter', 6: 'calendarDuty.half'}

export const dutyPeriodName = ({months, fiscalYear, number, startsOn}: DutyPeriod) => ({
  key: periodKeys[months] ?? 'calendarDuty.year',
  values: {year: String(fiscalYear), number, day: startsOn},
})

/**
 * Returns the first day on which a period's duty can be done. A report on a period is made after the period, and a plan
 * for a period is made before it.
 */
function findDutyOpeningDay({startsOn, endsOn}: DutyPeriod, dueOn: Day | null): Day {
  if (dueOn !== null && dueOn > endsOn) return addDays(endsOn, 1)
  return dueOn !== null && dueOn < startsOn ? addMonths(startsOn, -monthsAhead) : startsOn
}

function* periodsBetween(duty: CalendarDuty, days: Day[]) {
  const [first = '', ...later] = days.toSorted()
  const last = later.at(-1) ?? first
  for (
    let each = dutyPeriodOnDate(duty, first);
    each.startsOn <= last;
    each = dutyPeriodOnDate(duty, addDays(each.endsOn, 1))
  )
    yield each
}

/**
 * Loads the two dates that decide how far back a recurring duty is checked. `named` is the office's setting for when it
 * started keeping these records in Mukda, or null if unset. `firstOn` is the date of the first compliance check.
 */
export async function loadRecordStartDates({db, clock, modules, officeLaw}: Deps, subject: string, on: Day | null) {
  const {asOf, firstOn} = await loadCheckState(db)
  // During a compliance check as of another date, `clock` returns that date. The settings must nevertheless be read as
  // of the real current date.
  const today = on ? (asOf ?? officeLaw.today) : clock.today()
  return {named: (await loadRecordKeepingStartDates(db, modules, today)).get(subject) ?? null, firstOn}
}

/**
 * Lists the periods, such as fiscal years, for which a recurring duty must be checked. A period is included if it has a
 * record, or if it fell due after the office began keeping records in Mukda. If that start date is not set, the date of
 * the first compliance check is used.
 */
export async function listDutyPeriodsToCheck(
  deps: Deps,
  subject: Subject,
  duty: CalendarDuty,
  which: Parameters<RuleSubject['facts']>[1],
  on: Day | null = null,
): Promise<RuleRecord[]> {
  const {db, clock, modules} = deps
  const owners = await selectPartiesResponsibleForDuty(db, duty).selectAll().execute()
  if (owners.length === 0) return []
  const day = on ?? clock.today()
  const {named, firstOn} = await loadRecordStartDates(deps, subject.name, on)
  const beginsOn = named ?? firstOn ?? day
  // Province-wide duties are not checked until the office has been set up, because it is not known before then which
  // modules the province uses.
  const isInUse = named || duty.owedBy !== 'province' || (await isSettingStored(db, 'office.name'))
  const module = modules.find(({ruleSubjects}) => ruleSubjects?.some((each) => each.duty === duty))
  const law = await loadRuleDeadlines(deps, db, {duty: duty.rule})

  async function isOwed({openedOn, closedOn}: (typeof owners)[number], {startsOn}: DutyPeriod, dueOn: Day | null) {
    if (dueOn === null || dueOn < beginsOn) return false
    if (startsOn > day && dueOn > startsOn && dueOn > addDays(day, calculateDutyReminderDays(duty.months))) return false
    if ((openedOn && (openedOn > startsOn || openedOn > dueOn)) || (closedOn && closedOn <= dueOn)) return false
    return dueOn >= day || !(await listDisabledModules(db, dueOn)).some((name) => name === module?.name)
  }

  const found: RuleRecord[] = []
  for (const owner of owners) {
    const rows = await duty.rows(db, owner.id)
    if (!isInUse && rows.length === 0) continue
    const recorded = rows.flatMap((row) => getCalendarDutyRecordDate(row) ?? [])
    const since = owner.openedOn && owner.openedOn > beginsOn ? owner.openedOn : beginsOn
    const horizon = addMonths(day, monthsAhead)
    for (const period of periodsBetween(duty, [addYears(beginsOn, -1), horizon, ...recorded])) {
      const id = dutyPeriodId(owner.id, period.startsOn)
      const row = rows.find((each) => isRowInPeriod(period, each))
      if ('ids' in which ? !which.ids.includes(id) : id <= (which.after ?? '')) continue
      if (period.startsOn > horizon && (!row || 'day' in row)) continue
      const facts = await duty.facts({...period, row, rows, ownerId: owner.id, beginsOn: since, day}, deps)
      const isGap = duty.hasNoGaps && period.endsOn < beginsOn && recorded.some((each) => each < period.startsOn)
      const dueOn = facts && law.dueOn('duty', facts)
      if (!facts || !(row || isGap || (await isOwed(owner, period, dueOn)))) continue
      const {key, values} = dutyPeriodName(period)
      const label = `${subject.label.th} ${translator('th')(key, values)} ${owner.name}`
      // Only a duty that counts from its previous act has rows that are dated acts and a `countsFrom`.
      const actDays = 'countsFrom' in facts ? rows.flatMap((each) => ('day' in each && each.day) || []) : []
      const previous = dutyPeriodOnDate(duty, addDays(period.startsOn, -1))
      const firstDay = (duty.isJudgedOnDueDate && dueOn) || findDutyOpeningDay(period, dueOn)
      const {opensOn = firstDay} = openAfterRecordedAct(actDays, previous, named)
      found.push({id, unitId: owner.unitId, label, facts, opensOn})
    }
  }
  return found.sort((one, other) => (one.id < other.id ? -1 : 1)).slice(0, 'limit' in which ? which.limit : undefined)
}

/**
 * Chooses the periods of a recurring duty whose compliance results appear on a record's page, and returns their IDs. A
 * record that belongs to one year shows that year's period. Any other page shows the previous and the current period.
 */
export async function listDisplayedDutyPeriodIds(
  {db, clock}: Deps,
  duty: CalendarDuty,
  pageId: string,
): Promise<string[]> {
  const present = dutyPeriodOnDate(duty, clock.today()).startsOn
  for (const owner of await selectPartiesResponsibleForDuty(db, duty).select('id').execute()) {
    const row = (await duty.rows(db, owner.id)).find(({id}) => id === pageId)
    if (!row && owner.id !== pageId) continue
    const own = row && duty.recordHref !== undefined && getCalendarDutyRecordDate(row)
    return (own ? [own] : [addDays(present, -1), present]).map((day) =>
      dutyPeriodId(owner.id, dutyPeriodOnDate(duty, day).startsOn),
    )
  }
  return []
}
