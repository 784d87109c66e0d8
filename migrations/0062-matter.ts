import {
  type AnyDatabase,
  createTable,
  day,
  flag,
  hash,
  id,
  instant,
  name,
  number,
  text,
  version,
  word,
} from './columns.ts'

const nullable = {nullable: true} as const
const recorded = {recorded_at: instant(), recorded_by_name: name()}

/** What the public brings to the Damrongtham centre, who brought it, and what was noted since. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'matter',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      fiscal_year: number(),
      number: number(),
      received_on: day(),
      channel: word(),
      nature: word(),
      topic: word(nullable),
      importance: word(nullable),
      urgent: flag(),
      title: name(),
      what: text(),
      district: word(nullable),
      subdistrict: word(nullable),
      spot: name(nullable),
      petitioner_kind: word(),
      reply_way: word(),
      may_share: flag(),
      state: word(),
      agency_id: id(nullable),
      told_on: day(nullable),
      outcome: word(nullable),
      closed_on: day(nullable),
      joined_to_id: id(nullable),
      about_id: id(nullable),
      search_text: text(),
      ...recorded,
      version: version(),
    },
    {
      unique: {matter_by_number: ['unit_id', 'fiscal_year', 'number']},
      index: {
        matter_by_state: ['state', 'id'],
        matter_by_receipt: ['received_on'],
        matter_by_agency: ['agency_id', 'id'],
        matter_by_joined: ['joined_to_id'],
      },
    },
  )
  await createTable(
    db,
    'petitioner',
    {
      id: id({primary: true}),
      matter_id: id({references: 'matter.id'}),
      identity_sealed: text(nullable),
      name_index: hash(nullable),
      phone_index: hash(nullable),
      receipt_hash: hash(),
    },
    {
      unique: {petitioner_by_matter: ['matter_id'], petitioner_by_receipt: ['receipt_hash']},
      index: {petitioner_by_name: ['name_index'], petitioner_by_phone: ['phone_index']},
    },
  )
  await createTable(
    db,
    'matter_note',
    {
      id: id({primary: true}),
      matter_id: id({references: 'matter.id'}),
      kind: word(),
      on_day: day(),
      words: text(),
      ...recorded,
    },
    {index: {matter_note_by_matter: ['matter_id', 'id']}},
  )
}
