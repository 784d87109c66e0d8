import {type AnyDatabase, addColumn, createTable, day, id, instant, json, name, number, version} from './columns.ts'

/** Adds the rounds in which the audit unit asks each agency for the progress on its findings, and their letters. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'document_draft', 'printed_content', json({nullable: true}))
  await createTable(
    db,
    'follow_up_round',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      fiscal_year: number(),
      quarter: number(),
      due_on: day(),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {index: {follow_up_round_unit: ['unit_id']}},
  )
  await createTable(
    db,
    'follow_up_letter',
    {
      id: id({primary: true}),
      round_id: id({references: 'follow_up_round.id'}),
      agency_id: id({references: 'unit.id'}),
      reminds_id: id({references: 'follow_up_letter.id', nullable: true}),
      due_on: day({nullable: true}),
      letter: name({nullable: true}),
      sent_on: day({nullable: true}),
      finding_ids: json({nullable: true}),
      follow_up_ids: json({nullable: true}),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {
      index: {
        follow_up_letter_round: ['round_id'],
        follow_up_letter_agency: ['agency_id'],
        follow_up_letter_reminds: ['reminds_id'],
      },
    },
  )
}
