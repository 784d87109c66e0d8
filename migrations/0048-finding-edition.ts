import {
  type AnyDatabase,
  addColumn,
  createTable,
  day,
  id,
  instant,
  json,
  name,
  number,
  text,
  version,
  word,
} from './columns.ts'

const nullable = {nullable: true} as const

/** Further editions of an issued finding, the auditors' reply to an answer, and evidence that an agency sent. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'finding_edition',
    {
      id: id({primary: true}),
      finding_id: id({references: 'finding.id'}),
      edition: number(),
      kind: word(),
      reason: text(),
      content: json(),
      answer_days: number(nullable),
      state: word(),
      proposed_by: id(nullable),
      proposed_on: day(),
      ended_on: day(nullable),
      ended_by_name: name(nullable),
      way: word(nullable),
      letter: name(nullable),
      dropped_words: text(nullable),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {index: {finding_edition_by_finding: ['finding_id', 'id']}},
  )
  await addColumn(db, 'finding', 'edition', number(nullable))
  await addColumn(db, 'finding', 'answer_due_on', day(nullable))
  await addColumn(db, 'finding', 'reissued_on', day(nullable))
  await addColumn(db, 'finding_response', 'edition', number(nullable))
  await addColumn(db, 'finding_response', 'reply', text(nullable))
  await addColumn(db, 'finding_response', 'replied_on', day(nullable))
  await addColumn(db, 'finding_response', 'replied_by_name', name(nullable))
  await addColumn(db, 'finding_response', 'reported_on', day(nullable))
  await addColumn(db, 'evidence', 'origin', word(nullable))
  await addColumn(db, 'evidence', 'origin_words', text(nullable))
}
