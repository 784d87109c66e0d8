import {
  type AnyDatabase,
  createTable,
  day,
  flag,
  hash,
  id,
  instant,
  json,
  name,
  number,
  text,
  version,
  word,
} from './columns.ts'

const recorded = {recorded_at: instant(), recorded_by_name: name(), version: version()}

/** The standing duties of a year, their items and the evidence for these. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'duty',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      kind: word(),
      fiscal_year: number(),
      list_year: number(),
      list_hash: hash(),
      list_source: text(),
      list_certainty: word(),
      more: json(),
      closed_on: day({nullable: true}),
      ...recorded,
    },
    {unique: {duty_of_year: ['unit_id', 'kind', 'fiscal_year']}},
  )
  await createTable(
    db,
    'duty_item',
    {
      id: id({primary: true}),
      duty_id: id({references: 'duty.id'}),
      unit_id: id({references: 'unit.id'}),
      kind: word(),
      code: word(),
      position: number(),
      listed: flag(),
      title: name(),
      demands: json(),
      page: word({nullable: true}),
      years_back: number(),
      more: json(),
      owner_id: id({nullable: true, references: 'account.id'}),
      due_on: day(),
      state: word(),
      answer: text({nullable: true}),
      met: json(),
      done_on: day({nullable: true}),
      reason: text({nullable: true}),
      ...recorded,
    },
    {unique: {duty_item_code: ['duty_id', 'code']}, index: {duty_item_owner: ['owner_id', 'state']}},
  )
  await createTable(
    db,
    'duty_evidence',
    {
      id: id({primary: true}),
      item_id: id({references: 'duty_item.id'}),
      duty_id: id({references: 'duty.id'}),
      form: word(),
      title: name(),
      url: text({nullable: true}),
      page: word({nullable: true}),
      fiscal_year: number({nullable: true}),
      on_day: day(),
      withdrawn_on: day({nullable: true}),
      reason: text({nullable: true}),
      ...recorded,
    },
    {index: {duty_evidence_item: ['item_id'], duty_evidence_duty: ['duty_id']}},
  )
}
