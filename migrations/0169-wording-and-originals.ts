import {type AnyDatabase, createTable, day, id, instant, name, text, version, word} from './columns.ts'

/** The wording that an office gives its documents, and the number, date and scan of signed originals. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'document_wording',
    {
      id: id({primary: true}),
      kind: word(),
      unit_id: id(),
      subject_id: id({nullable: true}),
      wording: text({nullable: true}),
      urgency: word({nullable: true}),
      recorded_at: instant(),
      recorded_by_name: name(),
    },
    {index: {document_wording_by_subject: ['subject_id', 'kind']}},
  )
  await createTable(db, 'signed_original', {
    id: id({primary: true}),
    letter: name({nullable: true}),
    signed_on: day({nullable: true}),
    signer_changes: text({nullable: true}),
    file_id: id({nullable: true}),
    version: version(),
  })
}
