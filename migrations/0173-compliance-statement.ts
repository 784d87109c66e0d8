import {
  type AnyDatabase,
  createTable,
  day,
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

/** Adds the editions of the yearly statement of compliance, and the frozen results of their secret annexes. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'compliance_statement',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      fiscal_year: number(),
      edition: number(),
      state: word(),
      reason: text(optional),
      conclusion: text(optional),
      remarks: text(optional),
      remedies: json(optional),
      figures: json(optional),
      document: json(optional),
      signed_on: day(optional),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {unique: {compliance_statement_by_year: ['fiscal_year', 'edition']}},
  )
  await createTable(
    db,
    'statement_secret_result',
    {
      id: id({primary: true}),
      statement_id: id({references: 'compliance_statement.id'}),
      subject: word(),
      subject_id: id(),
      rule_id: key(),
      tally: json(),
    },
    {index: {statement_secret_by_statement: ['statement_id'], statement_secret_by_record: ['subject_id']}},
  )
}
