import {type AnyDatabase, createTable, day, flag, id, instant, name, number, text, version, word} from './columns.ts'

const optional = {nullable: true} as const
const recorded = {recorded_at: instant(), recorded_by_name: name(), version: version()}

/** Leave, the totals that agencies send for a half-year, and their statements that the record of one is complete. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'official_leave',
    {
      id: id({primary: true}),
      official_id: id({references: 'official.id'}),
      kind: word(),
      from_day: day(),
      to_day: day(),
      starts_at_noon: flag(),
      ends_at_noon: flag(),
      reason: text(optional),
      contact: name(optional),
      stand_in: name(optional),
      birth_on: day(optional),
      has_certificate: flag(),
      unpaid_from: day(optional),
      state: word(),
      asked_on: day(),
      approver: word(),
      decided_on: day(optional),
      decided_by_name: name(optional),
      remark: text(optional),
      approved_halves: number(optional),
      cancel_from: day(optional),
      cancel_from_noon: flag(),
      ...recorded,
    },
    {
      index: {
        official_leave_by_official: ['official_id', 'from_day'],
        official_leave_by_state: ['state', 'to_day'],
        official_leave_by_cancellation: ['cancel_from'],
      },
    },
  )
  await createTable(
    db,
    'official_leave_total',
    {
      id: id({primary: true}),
      official_id: id({references: 'official.id'}),
      half_year_from: day(),
      leave_halves: number(optional),
      leave_times: number(optional),
      late_times: number(optional),
      unexcused_halves: number(optional),
      days_away: number(optional),
      vacation_left_halves: number(optional),
      ...recorded,
    },
    {unique: {official_leave_total_once: ['official_id', 'half_year_from']}},
  )
  await createTable(
    db,
    'leave_statement',
    {id: id({primary: true}), unit_id: id({references: 'unit.id'}), half_year_from: day(), ...recorded},
    {unique: {leave_statement_once: ['half_year_from', 'unit_id']}},
  )
}
