import {type AnyDatabase, createTable, day, id, instant, name, number, text, version, word} from './columns.ts'

const nullable = {nullable: true} as const
const recorded = {recorded_at: instant(), recorded_by_name: name(), version: version()}

/** The centre in the field: visits to the place of a matter, outings of the mobile unit, and the matters taken there. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'site_visit',
    {
      id: id({primary: true}),
      matter_id: id({references: 'matter.id'}),
      visited_on: day(),
      place: name(),
      coordinates: word(nullable),
      visitors: text(),
      found: text(),
      ...recorded,
    },
    {index: {site_visit_by_matter: ['matter_id', 'visited_on']}},
  )
  await createTable(
    db,
    'outing',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      on_day: day(),
      district: word(),
      subdistrict: word(),
      villages: name(),
      officers: text(),
      state: word(),
      postponed_from: day(nullable),
      why: text(nullable),
      people: number(nullable),
      served: text(nullable),
      remarks: text(nullable),
      ...recorded,
    },
    {index: {outing_by_day: ['on_day']}},
  )
  await createTable(
    db,
    'outing_matter',
    {id: id({primary: true}), matter_id: id({references: 'matter.id'}), outing_id: id({references: 'outing.id'})},
    {unique: {outing_matter_by_matter: ['matter_id']}, index: {outing_matter_by_outing: ['outing_id']}},
  )
}
