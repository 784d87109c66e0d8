import {type AnyDatabase, createIndex, createTable, day, flag, id, instant, name, word} from './columns.ts'

const nullable = {nullable: true} as const
const ofMatter = {id: id({primary: true}), matter_id: id({references: 'matter.id'})}
const recorded = {recorded_at: instant(), recorded_by_name: name()}

/** What petitioners were told, and the matters that passed between the centre and the HR group. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'telling',
    {
      ...ofMatter,
      note_id: id(),
      what: word(),
      way: word(),
      on_day: day(),
      letter: name(nullable),
      stands: flag(),
      helped: word(nullable),
      ...recorded,
    },
    {index: {telling_by_matter: ['matter_id', 'id']}},
  )
  await createTable(
    db,
    'handover',
    {
      ...ofMatter,
      docket_id: id({references: 'docket.id'}),
      complainant_id: id(nullable),
      handed_on: day(nullable),
      told_on: day(nullable),
      came_on: day(nullable),
      ...recorded,
    },
    {index: {handover_by_matter: ['matter_id', 'id'], handover_by_docket: ['docket_id']}},
  )
  await createIndex(db, 'matter_note', 'matter_note_by_kind', ['kind', 'on_day'])
}
