import {type AnyDatabase, createTable, day, id, instant, json, name, word} from './columns.ts'

/** What one person did alone, kept before the overseers until another acknowledges it. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'alert',
    {
      id: id({primary: true}),
      message: json(),
      subject: word(),
      subject_id: name(),
      unit_id: id({nullable: true}),
      concerns: id({nullable: true}),
      caused_by: id({nullable: true}),
      caused_by_name: name(),
      raised_on: day(),
      raised_at: instant(),
      acknowledged_on: day({nullable: true}),
      acknowledged_by_name: name({nullable: true}),
    },
    {index: {alert_open: ['acknowledged_on']}},
  )
}
