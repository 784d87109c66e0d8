import {
  type AnyDatabase,
  createTable,
  day,
  flag,
  id,
  instant,
  json,
  name,
  number,
  text,
  version,
  word,
} from './columns.ts'

const words = {
  subject: name(),
  objective: text(),
  risk: text(),
  likelihood: number(),
  impact: number(),
  control: text({nullable: true}),
  control_owner: name({nullable: true}),
  frequency: word({nullable: true}),
  control_kind: word({nullable: true}),
  test: text({nullable: true}),
}

/** The risk and control matrix of an engagement, what hangs on its rows, and the unit's own rows for later ones. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'matrix_row',
    {
      id: id({primary: true}),
      engagement_id: id({references: 'engagement.id'}),
      position: number(),
      ...words,
      hands: json(),
      result: word({nullable: true}),
      result_note: text({nullable: true}),
      result_on: day({nullable: true}),
      result_by_name: name({nullable: true}),
      after_draft_on: day({nullable: true}),
      version: version(),
    },
    {index: {matrix_row_by_engagement: ['engagement_id', 'position']}},
  )
  await createTable(
    db,
    'matrix_link',
    {
      id: id({primary: true}),
      engagement_id: id({references: 'engagement.id'}),
      row_id: id({references: 'matrix_row.id'}),
      procedure_id: id({nullable: true, references: 'audit_procedure.id'}),
      finding_id: id({nullable: true, references: 'finding.id'}),
    },
    {
      check: ['(procedure_id is null) <> (finding_id is null)'],
      unique: {matrix_link_procedure: ['procedure_id', 'row_id'], matrix_link_finding: ['finding_id', 'row_id']},
      index: {matrix_link_by_engagement: ['engagement_id'], matrix_link_by_row: ['row_id']},
    },
  )
  await createTable(
    db,
    'matrix_template',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      ...words,
      withdrawn: flag(),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {index: {matrix_template_by_unit: ['unit_id']}},
  )
}
