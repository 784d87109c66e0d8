import {
  type AnyDatabase,
  addColumn,
  createTable,
  day,
  flag,
  id,
  instant,
  json,
  key,
  name,
  number,
  text,
  version,
  word,
} from './columns.ts'

const optional = {nullable: true} as const

/** Breaches to come, the office's changes to the rules with their impact, and how far a check has come. */
export async function up(db: AnyDatabase) {
  const ofRecord = {
    id: id({primary: true}),
    subject: word(),
    subject_id: id(),
    rule_id: key(),
    unit_id: id(optional),
    label: name(),
  }
  await createTable(
    db,
    'rule_forecast',
    {...ofRecord, missed: flag(optional), breached_on: day()},
    {unique: {rule_forecast_by_record: ['subject', 'subject_id', 'rule_id']}},
  )
  await addColumn(db, 'check_state', 'forecast_on', day(optional))
  await addColumn(db, 'check_state', 'forecast_until', day(optional))
  await createTable(db, 'check_cursor', {subject: word({primary: true}), fingerprint: word(), last_id: id()})
  await createTable(
    db,
    'rule_change',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      rule_id: key(),
      keeper: word(),
      kind: word(),
      from_day: day(),
      content: json(),
      summary: json(),
      typed: json(),
      shipped_fingerprint: word(optional),
      reason: text(),
      state: word(),
      approved_on: day(optional),
      impact_job_id: id(optional),
      impact_on: day(optional),
      impact_count: number(optional),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {index: {rule_change_by_state: ['state', 'id']}},
  )
  await createTable(
    db,
    'rule_impact',
    {
      ...ofRecord,
      change_id: id({references: 'rule_change.id'}),
      outcome_before: word(),
      outcome_after: word(),
      due_before: day(optional),
      due_after: day(optional),
    },
    {unique: {rule_impact_by_change: ['change_id', 'subject', 'subject_id']}},
  )
}
