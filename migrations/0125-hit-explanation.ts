import {type AnyDatabase, addColumn, createTable, id, instant, json, name, number, text, word} from './columns.ts'

const optional = {nullable: true} as const

/** Why hits of a ledger's tests need no further look, and what the ranking of its rows needs. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'hit_explanation',
    {
      id: id({primary: true}),
      ledger_id: id({references: 'ledger.id'}),
      unit_id: id({references: 'unit.id'}),
      kind: word(),
      revision: number(),
      revoked_in: number(optional),
      recorded_at: instant(),
      recorded_by_name: name(),
      reason: text(),
      hit_lines: json(),
    },
    {index: {hit_explanation_by_ledger: ['ledger_id', 'kind']}},
  )
  await addColumn(db, 'ledger_result', 'packed_hits', text(optional))
  await addColumn(db, 'ledger_finding', 'line', number(optional))
}
