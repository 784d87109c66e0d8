import {
  type AnyDatabase,
  createTable,
  day,
  id,
  instant,
  json,
  money,
  name,
  number,
  text,
  version,
  word,
} from './columns.ts'

const recorded = {recorded_at: instant(), recorded_by_name: name(), version: version()}

/** What the office published and how it was scored; its measures against corruption and for integrity. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'disclosure',
    {
      id: id({primary: true}),
      item_id: id({references: 'duty_item.id'}),
      duty_id: id({references: 'duty.id'}),
      edition: number(),
      state: word(),
      published_on: day(),
      url: text({nullable: true}),
      pages: json(),
      content: json(),
      withdrawn_on: day({nullable: true}),
      reason: text({nullable: true}),
      ...recorded,
    },
    {unique: {disclosure_edition: ['item_id', 'edition']}, index: {disclosure_duty: ['duty_id', 'state']}},
  )
  await createTable(
    db,
    'disclosure_score',
    {
      id: id({primary: true}),
      item_id: id({references: 'duty_item.id'}),
      duty_id: id({references: 'duty.id'}),
      score: number(),
      remark: text({nullable: true}),
      explanation: text({nullable: true}),
      final_score: number({nullable: true}),
      ...recorded,
    },
    {unique: {disclosure_score_item: ['item_id']}, index: {disclosure_score_duty: ['duty_id']}},
  )
  await createTable(
    db,
    'ita_result',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      fiscal_year: number(),
      iit: number(),
      eit: number(),
      oit: number(),
      total: number(),
      analysis: text({nullable: true}),
      ...recorded,
    },
    {unique: {ita_result_year: ['unit_id', 'fiscal_year']}},
  )
  await createTable(
    db,
    'integrity_measure',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      fiscal_year: number(),
      plan: word(),
      title: name(),
      goal: text(),
      owner: name(),
      due_on: day(),
      budget: money(),
      result: text({nullable: true}),
      spent: money({nullable: true}),
      done_on: day({nullable: true}),
      ...recorded,
    },
    {index: {integrity_measure_year: ['unit_id', 'fiscal_year']}},
  )
}
