import {type AnyDatabase, createTable, day, id, instant, name, number, text, version, word} from './columns.ts'

const nullable = {nullable: true} as const

/** How the centre's matters stood on past days, and what other systems know of them. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'matter_standing',
    {
      id: id({primary: true}),
      matter_id: id({references: 'matter.id'}),
      from_day: day(),
      to_day: day(),
      topic: word(nullable),
      nature: word(),
      progress: word(),
      closed_on: day(nullable),
    },
    {unique: {matter_standing_by_matter: ['matter_id', 'from_day']}},
  )
  await createTable(
    db,
    'outside_number',
    {
      id: id({primary: true}),
      matter_id: id({references: 'matter.id'}),
      unit_id: id({references: 'unit.id'}),
      system_name: word(),
      reference: word(nullable),
      reference_key: word(nullable),
      keyed_on: day(nullable),
      keyed_version: number(),
      version: version(),
    },
    {
      unique: {
        outside_number_by_matter: ['matter_id', 'system_name'],
        outside_number_by_reference: ['unit_id', 'system_name', 'reference_key'],
      },
    },
  )
  await createTable(
    db,
    'outside_layout',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      system_name: word(),
      headings: text(),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {unique: {outside_layout_by_system: ['unit_id', 'system_name']}},
  )
}
