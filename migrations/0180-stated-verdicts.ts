import {type AnyDatabase, addColumn, createTable, day, flag, id, instant, name, text, version, word} from './columns.ts'

const optional = {nullable: true} as const

/** Stores what quality assessors stated, and the office's choice of standards and score bands. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'quality_assessment', 'verdict', name(optional))
  await addColumn(db, 'quality_assessment', 'verdict_by_name', name(optional))
  await addColumn(db, 'quality_assessment', 'stated_score', name(optional))
  await addColumn(db, 'quality_assessment', 'assessor_names', text(optional))
  await addColumn(db, 'quality_assessment', 'covers_all_standards', flag(optional))
  await addColumn(db, 'quality_assessment', 'assessors_confirmed', flag(optional))
  await addColumn(db, 'improvement_action', 'recommendation', text(optional))
  await addColumn(db, 'improvement_action', 'is_listed', flag(optional))
  await addColumn(db, 'improvement_action', 'same_as_id', id(optional))
  await addColumn(db, 'improvement_action', 'planned_on', day(optional))
  await addColumn(db, 'assessment_assessor', 'declared_on', day(optional))
  await addColumn(db, 'assessment_assessor', 'stays_author', flag(optional))
  await createTable(
    db,
    'edition_choice',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      edition: word(),
      used_from: day(optional),
      bands: text(optional),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {unique: {edition_choice_of_unit: ['unit_id', 'edition']}},
  )
}
