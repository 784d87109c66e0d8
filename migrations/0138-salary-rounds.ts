import {
  type AnyDatabase,
  addColumn,
  createTable,
  day,
  flag,
  hash,
  id,
  instant,
  json,
  money,
  name,
  number,
  text,
  version,
  word,
} from './columns.ts'

const nullable = {nullable: true} as const
const recorded = {recorded_at: instant(), recorded_by_name: name(), version: version()}

/** The table of bases, and the rounds of salary increases with their pools and people. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'salary_table',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      valid_from: day(),
      source: text(),
      levels: json(),
      group_maxima: json(),
      ...recorded,
    },
    {unique: {salary_table_day: ['unit_id', 'valid_from']}},
  )
  await createTable(
    db,
    'salary_round',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      staff_kind: word(),
      effective_on: day(),
      state: word(),
      grades: json(),
      limits_written_on: day(nullable),
      leave_times_limit: number(nullable),
      late_times_limit: number(nullable),
      posts_declared: flag(),
      conduct_declared: flag(),
      committee_id: id({references: 'committee.id', ...nullable}),
      screened_on: day(nullable),
      screening: text(nullable),
      screened_figures: hash(nullable),
      ordered_on: day(nullable),
      published_on: day(nullable),
      sent_to_payer_on: day(nullable),
      ...recorded,
    },
    {unique: {salary_round_once: ['unit_id', 'staff_kind', 'effective_on']}},
  )
  await createTable(
    db,
    'salary_pool',
    {
      id: id({primary: true}),
      round_id: id({references: 'salary_round.id'}),
      name: name(),
      reserve_percent: number(),
      rates: json(),
      version: version(),
    },
    {unique: {salary_pool_name: ['round_id', 'name']}},
  )
  await createTable(
    db,
    'salary_line',
    {
      id: id({primary: true}),
      round_id: id({references: 'salary_round.id'}),
      pool_id: id({references: 'salary_pool.id'}),
      official_id: id({references: 'official.id'}),
      unit_id: id({references: 'unit.id'}),
      edition: number(),
      state: word(),
      recorded: json(),
      answers: json(),
      verdict: word(),
      reasons: json(),
      payroll: money(),
      salary: money(nullable),
      position_type: word(),
      grade: word(nullable),
      base: money(nullable),
      ceiling: money(nullable),
      retires: flag(),
      own_percent: number(nullable),
      remark: text(nullable),
      percent: number(nullable),
      calculated: money(nullable),
      raised: money(nullable),
      special_pay: money(nullable),
      order_id: id({references: 'personnel_order.id', ...nullable}),
      letter_sent_on: day(nullable),
      version: version(),
    },
    {
      unique: {salary_line_once: ['round_id', 'official_id', 'edition']},
      index: {salary_line_pool: ['pool_id'], salary_line_official: ['official_id'], salary_line_order: ['order_id']},
    },
  )
  await addColumn(db, 'personnel_order', 'salary_round_id', id(nullable))
}
