import {type AnyDatabase, addColumn, createTable, day, id, instant, json, name, text, version, word} from './columns.ts'

/** The centre's tables as they were sent, and the numbers of reminders. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'centre_report',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      period: word(),
      counts: json(),
      sent_on: day(),
      memo_number: word(),
      letter_number: word(),
      reason: text({nullable: true}),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {unique: {centre_report_of_period: ['unit_id', 'period']}},
  )
  await addColumn(db, 'link_entry', 'letter', word({nullable: true}))
  for (const table of ['link_entry', 'agreement_report'])
    if (await db.selectFrom(table).select('id').limit(1).executeTakeFirst()) return keepEarlier(db)
}

/** Plans the job that draws the reminders and the reports on agreements which went out before. */
async function keepEarlier(db: AnyDatabase) {
  const id = '01MAMB00000000000000001070'
  const now = new Date().toISOString()
  await db.deleteFrom('job').where('id', '=', id).execute()
  await db
    .insertInto('job')
    .values({
      id,
      kind: 'documents.keep-earlier',
      state: 'waiting',
      payload: JSON.stringify({only: ['link-reminder', 'agreement-report']}),
      progress: 0,
      slot: 'documents.keep-earlier-reports',
      created_at: now,
      run_at: now,
      attempts: 0,
    })
    .execute()
}
