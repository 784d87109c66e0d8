import {
  type AnyDatabase,
  createTable,
  day,
  flag,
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

const maybe = {nullable: true} as const
const own = {id: id({primary: true}), unit_id: id({references: 'unit.id'})}
const recorded = {recorded_at: instant(), recorded_by_name: name(), version: version()}

/** Gifts that officials report, the yearly policy against them, private interests, and posts that ask for these. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'gift',
    {
      ...own,
      account_id: id({references: 'account.id'}),
      official_id: id({...maybe, references: 'official.id'}),
      reporter: name(),
      post: text(maybe),
      agency: name(maybe),
      of_governor: flag(),
      reported_on: day(),
      received_on: day(),
      giver: name(),
      giver_is: word(),
      giver_address: name(maybe),
      agency_id: id({...maybe, references: 'unit.id'}),
      items: json(),
      amount: money(),
      occasion: text(),
      receiver: name(maybe),
      relation: name(maybe),
      known_on: day(maybe),
      state: word(),
      sent_up_on: day(maybe),
      sent_up_to: name(maybe),
      sent_up_letter: name(maybe),
      ruling: word(maybe),
      ruling_words: text(maybe),
      decided_on: day(maybe),
      decided_by_name: name(maybe),
      outcome: word(maybe),
      settled_on: day(maybe),
      settled_words: text(maybe),
      ...recorded,
    },
    {index: {gift_state: ['state'], gift_account: ['account_id'], gift_received: ['unit_id', 'received_on']}},
  )
  await createTable(db, 'gift_policy', {
    ...own,
    fiscal_year: number(),
    words: text(),
    state: word(),
    declared_on: day(maybe),
    signature: json(maybe),
    ...recorded,
  })
  await createTable(
    db,
    'interest',
    {
      ...own,
      official_id: id({references: 'official.id'}),
      nature: word(),
      held_by: word(),
      party: name(),
      agency_id: id({...maybe, references: 'unit.id'}),
      words: text(maybe),
      declared_on: day(),
      given_up_on: day(maybe),
      ...recorded,
    },
    {index: {interest_official: ['official_id']}},
  )
  await createTable(
    db,
    'post_change',
    {
      ...own,
      official_id: id({references: 'official.id'}),
      order_id: id({references: 'personnel_order.id'}),
      name: name(),
      post_taken: text(maybe),
      post_left: text(maybe),
      ordered_on: day(),
      effective_on: day(),
      state: word(),
      declared_on: day(maybe),
      nacc_told_on: day(maybe),
      nacc_letter: name(maybe),
      ...recorded,
    },
    {unique: {post_change_of_order: ['order_id', 'official_id']}, index: {post_change_official: ['official_id']}},
  )
}
