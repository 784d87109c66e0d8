import type {Expression, SqlBool} from 'kysely'
import {cached, cachedQuery, type Reader} from '#core'
import type {RuleRecord, RuleSubject} from '#core/rules'
import type {RecordToEvaluate} from '../occurrences.ts'
import {listUrgencyRanksForOutcome} from '../result.ts'

const loadAnswersByRecord = cached(async (db) => {
  const answers = await db
    .selectFrom('resultFollowUp')
    .select(['subject', 'subjectId', 'ruleId', 'occurrence', 'doneBeforeRecords', 'answeredDueOn'])
    .where('doneBeforeRecords', 'is not', null)
    .execute()
  return Map.groupBy(answers, ({subject, subjectId}) => `${subject} ${subjectId}`)
})

/** Adds to each record the office's answers to whether its duties were done before the records begin. */
export async function addBeforeRecordsAnswers(
  db: Reader,
  {subject}: RuleSubject,
  records: readonly RuleRecord[],
): Promise<RecordToEvaluate[]> {
  const byRecord = await loadAnswersByRecord(db)
  return records.map((record) => {
    const answers = byRecord.get(`${subject.name} ${record.id}`)
    return answers ? {...record, answers} : record
  })
}

/** Lists the results with a deadline whose question has no answer yet, without checking permissions. */
export const listUnansweredResults = cachedQuery((db) =>
  db
    .selectFrom('ruleResult')
    .selectAll()
    .where('urgency', 'in', [...listUrgencyRanksForOutcome('undecided'), ...listUrgencyRanksForOutcome('due')])
    .where('dueOn', 'is not', null)
    .where('grounds', 'like', '%"recordsBeginOn"%')
    .where('grounds', 'not like', '%"doneBeforeRecords"%')
    .orderBy('dueOn')
    .orderBy('id'),
)

export const selectResultIds = (db: Reader, condition: Expression<SqlBool>) =>
  db.selectFrom('ruleResult').select('ruleResult.id').where(condition)
