import {
  type AnyDatabase,
  addColumn,
  createTable,
  id,
  instant,
  json,
  money,
  name,
  number,
  text,
  version,
} from './columns.ts'

/** The weights that were asked of an agreement, HR's assessment of results, and the closing sheet with its final scores. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'asked_indicator',
    {agreement_id: id({references: 'agreement.id'}), parent_id: id({references: 'indicator.id'}), weight: number()},
    {primary: ['agreement_id', 'parent_id'], index: {asked_indicator_parent: ['parent_id']}},
  )
  await addColumn(db, 'indicator_result', 'assessed_value', money({nullable: true}))
  await addColumn(db, 'indicator_result', 'assessed_score', number({nullable: true}))
  await addColumn(db, 'indicator_result', 'assessment_reason', text({nullable: true}))
  await createTable(
    db,
    'agreement_closing',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      fiscal_year: number(),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {unique: {agreement_closing_once: ['unit_id', 'fiscal_year']}},
  )
  await createTable(
    db,
    'final_score',
    {
      agreement_id: id({references: 'agreement.id'}),
      decision_id: id({references: 'decision.id'}),
      score: number({nullable: true}),
      notice: json(),
    },
    {primary: ['agreement_id', 'decision_id'], index: {final_score_decision: ['decision_id']}},
  )
}
