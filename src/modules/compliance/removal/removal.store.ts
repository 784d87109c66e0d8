import {type Expression, type SqlBool, sql} from 'kysely'
import type {Reader, Writer} from '#core'
import type {Day} from '#thai'
import {pickResultKey} from '../follow-up/follow-up.ts'
import type {RuleResultTable} from '../tables.ts'
import type {NonRecordRemovalCause} from './removal.ts'

export const listEarlierBreachReasons = (db: Reader, breach: RuleResultTable) =>
  db
    .selectFrom('ruleResultPast')
    .select('grounds')
    .where((where) => where.and({...pickResultKey(breach), since: breach.since, outcome: 'breached'}))
    .execute()

/**
 * Returns the account that last changed the record since its last compliance check. If there is none, returns the
 * account that last made a bulk change to records of this type.
 */
export async function findLastRecordEditor(db: Reader, {subject, subjectId}: RuleResultTable): Promise<string | null> {
  const marks = await db
    .selectFrom('checkPending')
    .select(['subjectId', 'markedBy'])
    .where('subject', '=', subject)
    .where((where) => where('subjectId', '=', subjectId).or('subjectId', 'is', null))
    .where('markedBy', 'is not', null)
    .orderBy('id', 'desc')
    .execute()
  return (marks.find((mark) => mark.subjectId) ?? marks[0])?.markedBy ?? null
}

/**
 * Returns the ID of the account that last changed, or proposed changing, a rule, setting or holiday since a date. Such
 * changes raise an alert, so the account is read from the latest alert.
 */
export async function findLawChangeAuthor(
  db: Reader,
  cause: NonRecordRemovalCause,
  ruleId: string,
  since: Day,
): Promise<string | null> {
  const idsIn = (table: 'ruleChange' | 'officeParameter') =>
    db.selectFrom(table).select('id').where('ruleId', '=', ruleId)
  const alert = await db
    .selectFrom('alert')
    .select(['concerns', 'causedBy'])
    .where('raisedOn', '>=', since)
    .where((where) => {
      if (cause === 'holiday') return where('subject', '=', 'Holiday')
      if (cause === 'setting') return where('subjectId', 'like', 'records.%').or('subjectId', '=', 'modules.off')
      return where('subjectId', 'in', idsIn('ruleChange')).or('subjectId', 'in', idsIn('officeParameter'))
    })
    .orderBy('id', 'desc')
    .executeTakeFirst()
  return alert?.concerns ?? alert?.causedBy ?? null
}

const selectRemovals = (db: Reader) =>
  db
    .selectFrom('removedBreach as ruleResult')
    .leftJoin('account', 'account.id', 'ruleResult.changedBy')
    .selectAll('ruleResult')
    .select('account.name as changedByName')
    .orderBy('ruleResult.id')

export const listRemovalsAwaitingAlert = (db: Reader) => selectRemovals(db).where('awaitsAlert', '=', 1).execute()

export const markRemovedBreachesAlerted = (db: Writer) =>
  db.updateTable('removedBreach').set({awaitsAlert: 0}).where('awaitsAlert', '=', 1).execute()

/**
 * Lists the compliance breaches that were removed between `from` and `to`. It also includes breaches removed later
 * whose duty was due in that period. `isKnown` says whether the user may see the compliance result.
 */
export const listRemovalsInPeriod = (
  db: Reader,
  visible: Expression<SqlBool>,
  isDraft: Expression<SqlBool>,
  from: Day,
  to: Day,
) =>
  selectRemovals(db)
    .select(sql<number>`case when ${visible} then 1 else 0 end`.as('isKnown'))
    .select(
      sql<Day | null>`(select now.since from rule_result as now where now.subject = rule_result.subject
        and now.subject_id = rule_result.subject_id and now.rule_id = rule_result.rule_id
        and now.occurrence = rule_result.occurrence and now.outcome = 'breached' and (now.missed is null or rule_result.missed = 1))`.as(
        'againSince',
      ),
    )
    .where(sql<SqlBool>`not ${isDraft}`)
    .where('removedOn', '>=', from)
    .where(sql<SqlBool>`(rule_result.removed_on <= ${to} or exists (select 1 from rule_result_past as past
      where past.subject = rule_result.subject and past.subject_id = rule_result.subject_id
      and past.rule_id = rule_result.rule_id and past.ended_on = rule_result.removed_on
      and past.occurrence = rule_result.occurrence and (past.since > ${to} or past.became <> 'not-applicable')
      and past.counts_on between ${from} and ${to}))`)
    .execute()
