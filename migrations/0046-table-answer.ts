import {
  type AnyDatabase,
  addColumn,
  createTable,
  hash,
  id,
  instant,
  json,
  name,
  text,
  version,
  word,
} from './columns.ts'

/** How the tables that people send were read, and what offices answered about their words and headings. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'import', 'sheets', text({nullable: true}))
  await createTable(
    db,
    'sent_table',
    {
      // that of its file
      id: id({primary: true}),
      kind: word(),
      account_id: id({nullable: true}),
      area: word(),
      unit_id: id({nullable: true}),
      location: name({nullable: true}),
      content_sealed: text(),
      draft: json({nullable: true}),
      version: version(),
    },
    {index: {sent_table_by_account: ['account_id', 'id']}},
  )
  await createTable(
    db,
    'table_answer',
    {
      id: id({primary: true}),
      area: word(),
      unit_id: id({nullable: true}),
      // of office and question
      mark: hash(),
      question: text(),
      heading: name({nullable: true}),
      written: name(),
      answer: name(),
      choices: json(),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {unique: {table_answer_once: ['mark']}, index: {table_answer_by_office: ['area', 'unit_id']}},
  )
}
