import {type AnyDatabase, createTable, id, instant, name, number, version, word} from './columns.ts'

/** The development plan or the decorations list of a year, as the record that approval requests refer to. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'development_document',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      matter: word(),
      year: number(),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {unique: {development_document_once: ['unit_id', 'matter', 'year']}},
  )
}
