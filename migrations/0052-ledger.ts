import {
  type AnyDatabase,
  createTable,
  day,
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

const optional = {nullable: true} as const

/** Whole books of an agency, read from a workbook to be tested. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'ledger',
    {
      // that of its file
      id: id({primary: true}),
      engagement_id: id({references: 'engagement.id'}),
      unit_id: id({references: 'unit.id'}),
      kind: word(),
      title: name(),
      file_name: name(),
      state: word(),
      job_id: id(optional),
      file_hash: hash(optional),
      rows_hash: hash(optional),
      fields: json(optional),
      sheets: json(optional),
      row_count: number(optional),
      unread_count: number(optional),
      total: money(optional),
      first_day: day(optional),
      last_day: day(optional),
      control_total: money(optional),
      control_count: number(optional),
      control_source: name(optional),
      difference_reason: text(optional),
      confirmed_on: day(optional),
      confirmed_by_name: name(optional),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {index: {ledger_by_engagement: ['engagement_id', 'id']}},
  )
  await createTable(
    db,
    'ledger_row',
    {
      ledger_id: id(),
      line: number(),
      place: number(),
      number: name(optional),
      day: day(optional),
      due_on: day(optional),
      party: name(optional),
      party_no: number(optional),
      reference: name(optional),
      account: name(optional),
      description: name(optional),
      office: name(optional),
      amount: money(optional),
      opening: money(optional),
      debit: money(optional),
      credit: money(optional),
      unread: json(optional),
    },
    {primary: ['ledger_id', 'line'], clustered: true},
  )
}
