import {type AnyDatabase, createTable, hash, id, json, key, word} from './columns.ts'

/** The signer and the letter heads that were chosen for a document, and when its draft was printed. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'document_draft',
    {
      id: id({primary: true}),
      kind: word(),
      subject_id: id(),
      unit_id: id(),
      signer_id: key({nullable: true}),
      chosen_id: id({nullable: true}),
      letters: json({nullable: true}),
      wording_kind: word({nullable: true}),
      printed_id: id({nullable: true}),
      printed_signer_id: key({nullable: true}),
      printed_hash: hash({nullable: true}),
    },
    {
      unique: {document_draft_once: ['subject_id', 'kind']},
      index: {document_draft_by_choice: ['kind', 'unit_id', 'chosen_id']},
    },
  )
}
