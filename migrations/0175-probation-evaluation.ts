import {type AnyDatabase, createTable, day, id, instant, name, number, version} from './columns.ts'

/** The dates of probation evaluations. Evaluations that were only counted get no row, because their dates are unknown. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'probation_evaluation',
    {
      id: id({primary: true}),
      official_id: id({references: 'official.id'}),
      probation_since: day(),
      number: number(),
      evaluated_on: day(),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {index: {probation_evaluation_of_official: ['official_id']}},
  )
}
