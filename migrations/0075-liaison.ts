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

const recorded = {recorded_at: instant(), recorded_by_name: name(), version: version()}
const maybe = {nullable: true} as const

/** Comparisons with DPIS and SEIS, what was keyed there, letters of the ก.พ., and proposals for royal decorations. */
export async function up(db: AnyDatabase) {
  await createTable(db, 'comparison', {
    id: id({primary: true}),
    unit_id: id({references: 'unit.id'}),
    system: word(),
    covers: word(),
    file_name: name(),
    people: number(),
    alike: number(),
    compared: json(),
    ...recorded,
  })
  await createTable(
    db,
    'difference',
    {
      id: id({primary: true}),
      comparison_id: id({references: 'comparison.id'}),
      place: number(),
      unit_id: id({references: 'unit.id'}),
      official_id: id(maybe),
      name: text(),
      about: word(),
      ours: text(maybe),
      theirs: text(maybe),
      person_sealed: text(maybe),
      state: word(),
      settled_on: day(maybe),
      settled_by_name: name(maybe),
    },
    {index: {difference_of_comparison: ['comparison_id', 'place'], difference_state: ['state']}},
  )
  await createTable(
    db,
    'keyed_line',
    {
      id: id({primary: true}),
      order_id: id({references: 'personnel_order.id'}),
      official_id: id(),
      stale: flag(),
      keyed_on: day(),
      keyed_by_name: name(),
    },
    {index: {keyed_line_order: ['order_id'], keyed_line_stale: ['stale']}},
  )
  await createTable(db, 'commission_letter', {
    id: id({primary: true}),
    unit_id: id({references: 'unit.id'}),
    number: name(),
    title: name(),
    dated_on: day(),
    due_on: day(maybe),
    answered_on: day(maybe),
    answerer: name(maybe),
    answer: text(maybe),
    ...recorded,
  })
  await createTable(
    db,
    'decoration_proposal',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      official_id: id({references: 'official.id'}),
      year: number(),
      family: word(),
      decoration: name(),
      state: word(),
      ground: text(maybe),
      letter: name(maybe),
      sent_on: day(maybe),
      gazette: name(maybe),
      granted_on: day(maybe),
      why_dropped: text(maybe),
      ...recorded,
    },
    {unique: {decoration_proposal_once: ['year', 'official_id', 'family']}},
  )
}
