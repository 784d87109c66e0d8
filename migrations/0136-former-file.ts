import {type AnyDatabase, createTable, id, instant, name, text} from './columns.ts'

/** What remains of a personnel file that was merged into another or voided. It keeps the id that the file had. */
export const up = (db: AnyDatabase) =>
  createTable(
    db,
    'former_file',
    {
      id: id({primary: true}),
      official_id: id({nullable: true, references: 'official.id'}),
      unit_id: id(),
      name: text(),
      reason: text(),
      recorded_at: instant(),
      recorded_by_name: name(),
    },
    {index: {former_file_by_official: ['official_id']}},
  )
