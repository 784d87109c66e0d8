import {type AnyDatabase, addColumn, createTable, id, instant, json, money, name, number, word} from './columns.ts'

const optional = {nullable: true} as const

/** What tests and samples found in a ledger, and the working papers and findings that rest on it. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'ledger_result',
    {
      id: id({primary: true}),
      ledger_id: id({references: 'ledger.id'}),
      unit_id: id({references: 'unit.id'}),
      kind: word(),
      parameters: json(),
      job_id: id(optional),
      hit_count: number(optional),
      row_count: number(optional),
      amount: money(optional),
      recorded_at: instant(),
      recorded_by_name: name(),
      summary: json(optional),
      hits: json(optional),
    },
    {index: {ledger_result_by_ledger: ['ledger_id', 'id']}},
  )
  await createTable(
    db,
    'ledger_finding',
    {
      finding_id: id({primary: true, references: 'finding.id'}),
      result_id: id({references: 'ledger_result.id'}),
      hit: number(optional),
    },
    {index: {ledger_finding_by_result: ['result_id']}},
  )
  await addColumn(db, 'working_paper', 'ledger_results', json(optional))
}
