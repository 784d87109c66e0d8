// Calendar duties: obligations that recur in fixed periods. Every period is checked, even if no one has created a
// record for it.
import type {Action, Deps, Permissions, Reader} from '#core'
import type {Bilingual, Facts, ResolvingForm, ResolvingFormContext, Subject} from '#core/rules'
import {addDays, addMonths, type Day, fiscalYearOf, fiscalYearStart, monthOf} from '#thai'

declare module '#core/rules' {
  interface RuleSubject {
    /** The calendar duty whose periods are this subject's records. */
    duty?: CalendarDuty
    /** Work that a record requires within its fiscal year. The Today page shows it like a calendar duty. */
    yearsWork?: Pick<CalendarDuty, 'rule' | 'action' | 'task'> & {href(id: string): string}
  }
}

/**
 * A record that counts towards a calendar duty, in the period of its fiscal year or date. A completed act with
 * `forYear` counts for that fiscal year instead. `id` identifies the page that shows the record.
 */
export type DutyRow = {id: string} & ({fiscalYear: number} | {day: Day | null; forYear?: number | null})

export type DutyPeriod = ReturnType<typeof dutyPeriodOnDate>

/**
 * The data from which a period's facts are built. `rows` holds all the owner's records, and `row` the one in this
 * period. `beginsOn` is the date from which duties count.
 */
export type DutyPeriodData<Row> = DutyPeriod & {
  row?: Row | undefined
  rows: Row[]
  ownerId: string
  beginsOn: Day
  day: Day
}

export type CalendarDuty<Row = DutyRow> = {
  rule: string
  /** The length of a period in months. The default is the whole fiscal year. */
  months?: 1 | 3 | 6
  owedBy: 'province' | 'audit-unit' | {committee: string}
  /** The permission on the duty's records that a user needs in order to get the task. */
  action: Action<keyof Permissions>
  /**
   * The values of further columns that permission conditions test on the duty's records, besides the owner's columns.
   */
  columns?: Record<string, string>
  rows(db: Reader, ownerId: string): Promise<Row[]>
  /** Returns the facts of a period, or null if nothing is required in that period. */
  facts(period: DutyPeriodData<Row>, deps: Deps): Facts | null | Promise<Facts | null>
  /**
   * If set, every period after the first recorded one is checked, even before the date on which the office's records
   * begin.
   */
  hasNoGaps?: true
  /** Returns the path of the page on which the period's work is started. */
  href(period: DutyPeriod): string
  /** The form that resolves the period's result. The default is `href`. */
  form?(period: DutyPeriod, fact: string, context: ResolvingFormContext): ResolvingForm | Promise<ResolvingForm>
  /**
   * Returns the path of an existing record, to which the task then links. Null if the module has its own task for such
   * a record.
   */
  recordHref?: ((id: string) => string) | null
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
 * Builds a period's ID by replacing the first six (timestamp) characters of the owner's ID with the period's year and
 * month. A result therefore keeps its identity when records are added or removed.
 */
export const dutyPeriodId = (ownerId: string, startsOn: Day): string =>
  startsOn.replace('-', '').slice(0, 6) + ownerId.slice(6)

export const dutyPeriodFromId = (duty: CalendarDuty, id: string) =>
  dutyPeriodOnDate(duty, `${id.slice(0, 4)}-${id.slice(4, 6)}-01`)

export function dutyRowDate(row: DutyRow): Day | null {
  if (!('day' in row)) return fiscalYearStart(row.fiscalYear)
  return row.day && row.forYear ? fiscalYearStart(row.forYear) : row.day
}

export function isRowInPeriod({startsOn, endsOn}: DutyPeriod, row: DutyRow): boolean {
  const day = dutyRowDate(row)
  return day !== null && startsOn <= day && day <= endsOn
}

/**
 * Builds the rule subject of a duty that a single act fulfils. Its facts are the date from which time counts and the
 * date of the act.
 */
export const singleActSubject = (name: string, label: Bilingual): Subject => ({
  name,
  label,
  facts: {
    countsFrom: {type: 'date', plan: true, label: {th: 'วันที่เริ่มนับกำหนดเวลา', en: 'day from which the time counts'}},
    doneOn: {type: 'date', label: {th: `วันที่${label.th.replace(/^การ/, '')}`, en: `day of the ${label.en}`}},
  },
})
