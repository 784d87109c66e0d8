// A duty that the calendar brings. Each of its periods is judged, whether or not anybody has begun a record.
import type {Action, Deps, Permissions, Reader} from '#core'
import type {Bilingual, Facts, MendContext, ResolvingForm, Subject} from '#core/rules'
import {addDays, addMonths, type Day, fiscalYearOf, fiscalYearStart, monthOf} from '#thai'

declare module '#core/rules' {
  interface RuleSubject {
    /** Its records are the periods of this duty. */
    duty?: CalendarDuty
    /** What a record owes within its fiscal year, and stands on Today like a duty. */
    yearsWork?: Pick<CalendarDuty, 'rule' | 'action' | 'task'> & {href(id: string): string}
  }
}

/**
 * A record belongs to the period of its fiscal year or of its day. An act that states `forYear` belongs to that fiscal
 * year once it is done. `id` is that of the page that shows the record.
 */
export type DutyRow = {id: string} & ({fiscalYear: number} | {day: Day | null; forYear?: number | null})

export type DutyPeriod = ReturnType<typeof periodOf>

/** `row`: the period's own among all `rows` of the owner. `beginsOn`: the day from which duties count. */
export type PeriodRead<Row> = DutyPeriod & {
  row?: Row | undefined
  rows: Row[]
  ownerId: string
  beginsOn: Day
  day: Day
}

export type CalendarDuty<Row = DutyRow> = {
  rule: string
  /** The length of a period; by default the fiscal year. */
  months?: 1 | 3 | 6
  owedBy: 'province' | 'audit-unit' | {committee: string}
  /** Whoever may do this with its records gets the task. */
  action: Action<keyof Permissions>
  /** Columns that permissions ask of its records, besides the owner's. */
  columns?: Record<string, string>
  rows(db: Reader, ownerId: string): Promise<Row[]>
  /** Null when the period owes nothing. */
  facts(period: PeriodRead<Row>, deps: Deps): Facts | null | Promise<Facts | null>
  /** Every period after the first recorded one is judged, also before the records begin. */
  hasNoGaps?: true
  /** Where the work is begun. */
  href(period: DutyPeriod): string
  /** The form that resolves the period's result. The default is `href`. */
  form?(period: DutyPeriod, fact: string, context: MendContext): ResolvingForm | Promise<ResolvingForm>
  /** The page of a begun record, to which the task then leads; null where the module has a task of its own for it. */
  recordHref?: ((id: string) => string) | null
  /** The message of its task on Today. */
  task: string
}

export function periodOf({months: length}: Pick<CalendarDuty, 'months'>, day: Day) {
  const months = length ?? 12
  const fiscalYear = fiscalYearOf(day)
  const number = Math.floor(((monthOf(day) + 2) % 12) / months) + 1
  const startsOn = addMonths(fiscalYearStart(fiscalYear), (number - 1) * months)
  return {months, fiscalYear, number, startsOn, endsOn: addDays(addMonths(startsOn, months), -1)}
}

/** The first month takes the place of the time in the owner's id. So a result stays the same when records come and go. */
export const periodId = (ownerId: string, startsOn: Day): string =>
  startsOn.replace('-', '').slice(0, 6) + ownerId.slice(6)

export const periodOfId = (duty: CalendarDuty, id: string) => periodOf(duty, `${id.slice(0, 4)}-${id.slice(4, 6)}-01`)

export function dayOfRow(row: DutyRow): Day | null {
  if (!('day' in row)) return fiscalYearStart(row.fiscalYear)
  return row.day && row.forYear ? fiscalYearStart(row.forYear) : row.day
}

export function isIn({startsOn, endsOn}: DutyPeriod, row: DutyRow): boolean {
  const day = dayOfRow(row)
  return day !== null && startsOn <= day && day <= endsOn
}

/** The subject of a duty that is one act. */
export const actSubject = (name: string, label: Bilingual): Subject => ({
  name,
  label,
  facts: {
    countsFrom: {type: 'date', plan: true, label: {th: 'วันที่เริ่มนับกำหนดเวลา', en: 'day from which the time counts'}},
    doneOn: {type: 'date', label: {th: `วันที่${label.th.replace(/^การ/, '')}`, en: `day of the ${label.en}`}},
  },
})
