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

const maybe = {nullable: true} as const
const own = {id: id({primary: true}), unit_id: id({references: 'unit.id'})}
const recorded = {recorded_at: instant(), recorded_by_name: name(), version: version()}

/** The record of processing, requests of those whose data is kept, and breaches. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'processing_activity',
    {
      ...own,
      code: word(maybe),
      name: name(),
      whom: text(maybe),
      held: text(maybe),
      purpose: text(),
      basis: word(),
      law: text(maybe),
      recipients: text(),
      keeping: text(),
      safeguards: text(maybe),
      ended: flag(),
      ...recorded,
    },
    {unique: {processing_activity_code: ['unit_id', 'code']}},
  )
  await createTable(
    db,
    'data_request',
    {
      ...own,
      kind: word(),
      channel: word(),
      official_id: id({...maybe, references: 'official.id'}),
      applicant: name(),
      contact: text(maybe),
      words: text(maybe),
      identified_by: name(maybe),
      received_on: day(),
      due_on: day(),
      state: word(),
      answer: text(maybe),
      answered_on: day(maybe),
      letter: name(maybe),
      copied_on: day(maybe),
      ...recorded,
    },
    {index: {data_request_official: ['official_id'], data_request_state: ['state']}},
  )
  await createTable(db, 'data_breach', {
    ...own,
    title: name(),
    known_at: instant(),
    due_at: instant(),
    kinds: json(),
    risk: word(),
    risk_reason: text(maybe),
    nature: text(maybe),
    persons: number(maybe),
    contact: text(maybe),
    effects: text(maybe),
    measures: text(maybe),
    notified_at: instant(maybe),
    last_sent_on: day(maybe),
    letter: name(maybe),
    late_reason: text(maybe),
    parts_missing: json(maybe),
    told_on: day(maybe),
    told_how: name(maybe),
    remedy: text(maybe),
    ...recorded,
  })
}
