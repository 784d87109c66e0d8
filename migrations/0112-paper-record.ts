import {type AnyDatabase, createTable, day, flag, id, instant, json, name, version, word} from './columns.ts'

/** Acts that were recorded after their day, such as a signature on paper. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'paper_record',
    {
      id: id({primary: true}),
      act: name(),
      subject: word(),
      subject_id: id(),
      part_id: id({nullable: true}),
      unit_id: id({nullable: true}),
      from_paper: flag(),
      done_on: day(),
      paper_number: name({nullable: true}),
      signer: name({nullable: true}),
      scans: json(),
      recorded_on: day(),
      recorded_at: instant(),
      recorded_by_name: name(),
      withdrawn_on: day({nullable: true}),
      version: version(),
    },
    {index: {paper_record_of: ['subject_id']}},
  )
}
