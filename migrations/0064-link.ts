import {type AnyDatabase, createTable, day, flag, id, instant, name, number, text, version, word} from './columns.ts'

const nullable = {nullable: true} as const
const recorded = {recorded_at: instant(), recorded_by_name: name()}

/** The letters by which the Damrongtham centre sends a matter on, and what followed each. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'link',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      matter_id: id({references: 'matter.id'}),
      origin_id: id({references: 'matter.id'}),
      agency_id: id(nullable),
      agency_name: name(),
      addressee: name(),
      exempt: flag(),
      asked: flag(),
      title: name(),
      what: text(),
      spot: text(nullable),
      so_far: word(),
      informant: word(),
      state: word(),
      past: flag(),
      hidden: flag(),
      ready_on: day(),
      year: number(nullable),
      number: number(nullable),
      letter: name(nullable),
      signature: text(nullable),
      sent_on: day(nullable),
      received_on: day(nullable),
      counts_from: day(nullable),
      due_on: day(nullable),
      reported_on: day(nullable),
      last_news_on: day(nullable),
      reminders: number(),
      ...recorded,
      version: version(),
    },
    {
      unique: {link_by_number: ['unit_id', 'year', 'number']},
      index: {
        link_by_matter: ['matter_id'],
        link_by_origin: ['origin_id'],
        link_by_state: ['state', 'due_on'],
        link_by_agency: ['agency_id', 'state'],
      },
    },
  )
  await createTable(
    db,
    'link_entry',
    {
      id: id({primary: true}),
      link_id: id({references: 'link.id'}),
      kind: word(),
      on_day: day(),
      words: text(nullable),
      on_paper: flag(),
      nth: number(nullable),
      due_on: day(nullable),
      agency_id: id(nullable),
      agency_name: name(nullable),
      account_id: id(nullable),
      ...recorded,
    },
    {index: {link_entry_by_link: ['link_id', 'id']}},
  )
}
