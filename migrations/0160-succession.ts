import {type AnyDatabase, createTable, day, flag, id, instant, json, name, text, version, word} from './columns.ts'

/** Who takes over what rests with an official, and whom Today tells that he goes. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'succession',
    {
      id: id({primary: true}),
      official_id: id(),
      kind: name(),
      item_key: word(),
      secret: flag(),
      label: text({nullable: true}),
      readers: json(),
      successor_id: id({nullable: true}),
      successor_name: text({nullable: true}),
      from_day: day(),
      departs_on: day({nullable: true}),
      order_number: word({nullable: true}),
      state: word(),
      problem: json({nullable: true}),
      recorded_by: id({references: 'account.id'}),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {index: {succession_of_official: ['official_id']}},
  )
  await createTable(
    db,
    'handover_notice',
    {
      official_id: id({primary: true}),
      departs_on: day({nullable: true}),
      item_keys: json(),
      steps: text(),
      is_open: flag(),
    },
    {index: {handover_notice_open: ['is_open']}},
  )
}
