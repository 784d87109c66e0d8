// Calendar duties: obligations that recur in fixed periods. Every period is checked, even if no one has created a
// record for it.
import type {Action, Deps, Permissions, Reader} from '#core'
import type {Bilingual, Facts, FormToFixBreach, FormToFixBreachContext, Subject} from '#core/rules'
import {addDays, addMonths, type Day, fiscalYearOf, fiscalYearStart, monthOf} from '#thai'
import type {DeadlineWording} from '../deadline/deadline.ts'

declare module '#core/rules' {
  interface RuleSubject {
    /**
     * Set if this rule subject checks a recurring duty. The rules are then evaluated once for each period of the duty,
     * instead of once for each stored record.
     */
    duty?: CalendarDuty
  }
}

/**
 * A record that helps to fulfil a recurring duty, such as a meeting or a yearly review. It belongs to the period that
 * contains its `fiscalYear` or `day`. If both `day` and `forYear` are set, it belongs to the fiscal year `forYear`
 * instead. `id` identifies the page that shows the record.
 */
export type CalendarDutyRecord = {id: string} & ({fiscalYear: number} | {day: Day | null; forYear?: number | null})

export type DutyPeriod = ReturnType<typeof dutyPeriodOnDate>

/**
 * The data for checking one period of a recurring duty. `rows` holds all relevant records of the unit or committee that
 * has the duty, and `row` is the record in this period, if any. `beginsOn` is the date from which the duty is checked.
 */
export type DutyPeriodData<Row> = DutyPeriod & {
  row?: Row | undefined
  rows: Row[]
  ownerId: string
  beginsOn: Day
  day: Day
}

export type CalendarDuty<Row = CalendarDutyRecord> = {
  rule: string
  /** The length of a period in months. The default is the whole fiscal year. */
  months?: 1 | 3 | 6
  owedBy: 'province' | 'audit-unit' | {committee: string}
  /** A user gets this duty as a task only if they are permitted to perform this action on the duty's records. */
  action: Action<keyof Permissions>
  /**
   * To decide whether a user may see a period of this duty, permissions are tested on a dummy record that has only its
   * unit or committee set. If the permission conditions use other columns, supply their values here.
   */
  columns?: Record<string, string>
  rows(db: Reader, ownerId: string): Promise<Row[]>
  /** Returns the facts of a period, or null if nothing is required in that period. */
  facts(period: DutyPeriodData<Row>, deps: Deps): Facts | null | Promise<Facts | null>
  /**
   * Normally, periods before the date on which the office's records begin are not checked. If this is set, they are
   * checked too, starting from the duty's first recorded period.
   */
  hasNoGaps?: true
  /** Set if the rule judges a state on the due date, so that nothing done before an earlier start of the records meets it. */
  isJudgedOnDueDate?: true
  /** Returns the path of the page on which the period's work is started. */
  href(period: DutyPeriod): string
  /**
   * Returns the form in which a user can fulfil the duty for a period, or fix its breach. The default is the page given
   * by `href`.
   */
  form?(period: DutyPeriod, fact: string, context: FormToFixBreachContext): FormToFixBreach | Promise<FormToFixBreach>
  /** If a record has already been started for this duty, the task on the Today page links to this path. */
  recordHref?: (id: string) => string
  /**
   * Words the task by the next step of the period's record, which `recordHref` links to. The task is then shown from
   * the day on which the record is started. Null means that there is nothing to do yet.
   */
  recordTask?(row: Row, today: Day): DeadlineWording
  /** The message key of the duty's task on the Today page. */
  task: string
}

export function dutyPeriodOnDate({months: length}: Pick<CalendarDuty, 'months'>, day: Day) {
  const months = length ?? 12
  const fiscalYear = fiscalYearOf(day)
  const number = Math.floor(((monthOf(day) + 2) % 12) / months) + 1
  const startsOn = addMonths(fiscalYearStart(fiscalYear), (number - 1) * months)
  return {months, fiscalYear, number, startsOn, endsOn: addDays(addMonths(startsOn, months), -1)}
}

/**
 * Builds the ID of one period of a recurring duty. It takes the ID of the responsible unit or committee and replaces
 * the first six (timestamp) characters with the period's `YYYYMM`. The period's compliance result thus keeps its
 * identity when records are added or removed.
 */
export const dutyPeriodId = (ownerId: string, startsOn: Day): string =>
  startsOn.replace('-', '').slice(0, 6) + ownerId.slice(6)

export const dutyPeriodFromId = (duty: CalendarDuty, id: string) =>
  dutyPeriodOnDate(duty, `${id.slice(0, 4)}-${id.slice(4, 6)}-01`)

export function getCalendarDutyRecordDate(row: CalendarDutyRecord): Day | null {
  if (!('day' in row)) return fiscalYearStart(row.fiscalYear)
  return row.day && row.forYear ? fiscalYearStart(row.forYear) : row.day
}

export function isRowInPeriod({startsOn, endsOn}: DutyPeriod, row: CalendarDutyRecord): boolean {
  const day = getCalendarDutyRecordDate(row)
  return day !== null && startsOn <= day && day <= endsOn
}

/**
 * Declares the data that the compliance rules need for a duty that is fulfilled by doing one thing, such as a yearly
 * review: the date from which the deadline is calculated, and the date on which the duty was performed.
 */
export const defineSingleActionDutyFacts = (name: string, label: Bilingual): Subject => ({
  name,
  label,
  facts: {
    countsFrom: {type: 'date', plan: true, label: {th: 'วันที่เริ่มนับกำหนดเวลา', en: 'day from which the time counts'}},
    doneOn: {type: 'date', label: {th: `วันที่${label.th.replace(/^การ/, '')}`, en: `day of the ${label.en}`}},
  },
})
