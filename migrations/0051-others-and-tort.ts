import {
  type AnyDatabase,
  addColumn,
  createIndex,
  createTable,
  day,
  id,
  instant,
  money,
  name,
  text,
  version,
  word,
} from './columns.ts'

const recorded = {recorded_at: instant(), recorded_by_name: name()}

/** The letter by which another body reported a finding, the replies to it, and the follow-up of tort liability. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'finding', 'auditable_id', id({nullable: true}))
  await addColumn(db, 'finding', 'received_on', day({nullable: true}))
  await addColumn(db, 'finding', 'reply_due_on', day({nullable: true}))
  await createIndex(db, 'finding', 'finding_by_auditable', ['auditable_id'])
  await createIndex(db, 'finding', 'finding_by_reply', ['unit_id', 'reply_due_on'])
  await createTable(
    db,
    'source_reply',
    {
      id: id({primary: true}),
      finding_id: id({references: 'finding.id'}),
      letter: name(),
      sent_on: day(),
      was_due_on: day({nullable: true}),
      words: text({nullable: true}),
      withdrawn_reason: text({nullable: true}),
      ...recorded,
    },
    {index: {source_reply_by_finding: ['finding_id', 'id']}},
  )
  await createTable(
    db,
    'tort_case',
    {
      id: id({primary: true}),
      unit_id: id({references: 'unit.id'}),
      finding_id: id({references: 'finding.id'}),
      auditor_id: id({nullable: true}),
      closed_on: day({nullable: true}),
      ...recorded,
      version: version(),
    },
    {unique: {tort_case_of_finding: ['finding_id']}, index: {tort_case_by_closing: ['unit_id', 'closed_on']}},
  )
  await createTable(
    db,
    'tort_step',
    {
      id: id({primary: true}),
      case_id: id({references: 'tort_case.id'}),
      kind: word(),
      on_day: day(),
      letter: name({nullable: true}),
      outcome: word({nullable: true}),
      amount: money({nullable: true}),
      occurred_on: day({nullable: true}),
      next_due_on: day({nullable: true}),
      persons: text({nullable: true}),
      words: text({nullable: true}),
      withdrawn_reason: text({nullable: true}),
      ...recorded,
    },
    {index: {tort_step_by_case: ['case_id', 'id']}},
  )
}
