import {type AnyDatabase, createTable, day, id, instant, key, name, text, version, word} from './columns.ts'

const nullable = {nullable: true} as const

/** What people do about results. The rows name record and rule, because a check may delete a result and write it anew. */
export async function up(db: AnyDatabase) {
  const result = {id: id({primary: true}), subject: word(), subject_id: id(), rule_id: key()}
  await createTable(
    db,
    'result_follow_up',
    {
      ...result,
      fact: key(),
      unit_id: id(nullable),
      assignee_id: id({...nullable, references: 'account.id'}),
      assignee_name: name(nullable),
      assigned_on: day(nullable),
      assigned_after: id(nullable),
      due_on: day(nullable),
      instruction: text(nullable),
      explanation: text(nullable),
      action_taken: text(nullable),
      corrected_on: day(nullable),
      version: version(),
    },
    {
      unique: {result_follow_up_by_record: ['subject_id', 'subject', 'rule_id']},
      index: {result_follow_up_by_assignee: ['assignee_id']},
    },
  )
  await createTable(
    db,
    'result_exception',
    {
      id: id({primary: true}),
      follow_up_id: id({references: 'result_follow_up.id'}),
      unit_id: id(),
      rule_title: text(),
      record_label: name(),
      justification: text(),
      evidence: text(),
      until_on: day(),
      state: word(),
      approved_on: day(nullable),
      approver: name(nullable),
      revoked_on: day(nullable),
      recorded_at: instant(),
      recorded_by_name: name(),
    },
    {index: {result_exception_by_follow_up: ['follow_up_id']}},
  )
  await createTable(
    db,
    'result_finding',
    {...result, finding_id: id({references: 'finding.id'})},
    {index: {result_finding_by_record: ['subject_id'], result_finding_by_finding: ['finding_id']}},
  )
}
