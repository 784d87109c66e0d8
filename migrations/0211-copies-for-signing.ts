import {type AnyDatabase, addColumn, createIndex, day, instant} from './columns.ts'

/** Keeps the time at which a draft was printed for signing, and indexes both dates by which unsigned letters are listed. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'document_draft', 'copy_printed_at', instant({nullable: true}))
  await addColumn(db, 'document_draft', 'copy_printed_on', day({nullable: true}))
  await createIndex(db, 'document_draft', 'document_draft_by_copy', ['copy_printed_on'])
  await createIndex(db, 'issued_paper', 'issued_paper_by_day', ['issued_on'])
}
