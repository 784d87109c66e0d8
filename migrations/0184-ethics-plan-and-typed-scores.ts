import {type AnyDatabase, addColumn, createTable, day, id, instant, name, text, version, word} from './columns.ts'

const nullable = true

/** Adds the ethics plan, the approvals of plan and report, and PMQA's typed scores. Existing rows stay as they are. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'ethics_planned_activity',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      duty_id: id({references: 'duty.id'}),
      kind: word(),
      title: name(),
      planned_on: day(),
      target: text({nullable}),
      not_held_reason: text({nullable}),
      recorded_at: instant(),
      recorded_by_name: name(),
      version: version(),
    },
    {index: {ethics_planned_activity_duty: ['duty_id']}},
  )
  await addColumn(db, 'ethics_activity', 'planned_id', id({nullable}))
  await addColumn(db, 'ethics_year', 'plan_request_id', id({nullable}))
  await addColumn(db, 'ethics_year', 'report_request_id', id({nullable}))
  await addColumn(db, 'pmqa_assessment', 'own_totals', text({nullable}))
  await addColumn(db, 'pmqa_assessment', 'assessor_totals', text({nullable}))
  await addColumn(db, 'duty', 'list_confirmed_on', day({nullable}))
  await addColumn(db, 'duty', 'list_confirmed_by_name', name({nullable}))
}
