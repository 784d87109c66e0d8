import {
  type AnyDatabase,
  addColumn,
  appendOnly,
  bytes,
  createTable,
  day,
  hash,
  id,
  instant,
  json,
  key,
  name,
  number,
  version,
} from './columns.ts'

/** Seals of the trail, and who gets them by mail. Earlier events have no MAC; the first seals cover them as they are. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'event', 'mac', key({nullable: true}))
  await createTable(
    db,
    'trail_seal',
    {
      number: number({primary: true}),
      events: number(),
      sealed_at: instant(),
      since: instant(),
      root: hash(),
      previous: hash(),
      public_key: key(),
      signature: key(),
      last_event_id: key(),
      late_ids: json({nullable: true}),
      leaves: bytes(),
      mac: hash({nullable: true}),
    },
    {index: {trail_seal_last_event: ['last_event_id', 'number']}},
  )
  await appendOnly(db, 'trail_seal', 'number')
  await createTable(
    db,
    'seal_recipient',
    {
      id: id({primary: true}),
      name: name(),
      address: name(),
      named_in: name({nullable: true}),
      named_on: day(),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {unique: {seal_recipient_address: ['address']}},
  )
}
