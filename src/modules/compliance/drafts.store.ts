// Identifies results about draft records. Drafts are checked only to warn their authors, so such a result is not a
// breach by the office, unless it is a missed deadline.
import {type Expression, type SqlBool, sql} from 'kysely'
import {compileSqlCondition, type Deps, type Reader, type SqlCondition, type Subject} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {currentRuleCatalogue, listRulesOfSubject, type RuleCatalogueDeps} from './catalogue.ts'
import {parseGrounds} from './grounds.ts'
import {listRuleSubjects} from './rule-subject.ts'
import type {RuleResultTable} from './tables.ts'

/**
 * SQL fragments for telling a final record from a draft. `from` selects the record's table under the alias `judged`. A
 * record is final if the condition `isAct` holds or, without that condition, if the date `actedOn` is set.
 */
type Draftable = {from: string; actedOn: string; isAct?: string}

const draftableRecords: Partial<Record<Subject, Draftable>> = {
  Agreement: {from: 'agreement as judged', actedOn: 'judged.signed_on'},
  AnnualAuditPlan: {from: 'annual_audit_plan as judged', actedOn: 'judged.approved_on'},
  AuditCharter: {from: 'audit_charter as judged', actedOn: 'judged.approved_on'},
  Engagement: {from: 'engagement as judged', actedOn: 'coalesce(judged.started_on, judged.report_submitted_on)'},
  Meeting: {
    from: 'meeting as judged',
    actedOn: 'judged.held_on',
    isAct: `judged.state not in ('draft', 'called', 'cancelled')`,
  },
  OfficialLeave: {
    from: 'official_leave as judged',
    actedOn: 'judged.decided_on',
    isAct: `judged.state = 'approved' or (judged.state = 'cancelled' and judged.decided_on is not null)`,
  },
  OrderLine: {
    from: 'personnel_order_line as judged join personnel_order on personnel_order.id = judged.order_id',
    actedOn: 'personnel_order.ordered_on',
    isAct: `personnel_order.state in ('approved', 'in-force', 'applied', 'cancelled')`,
  },
  QualityAssessment: {from: 'quality_assessment as judged', actedOn: 'judged.completed_on'},
  SalaryLine: {
    from: 'salary_line as judged left join personnel_order on personnel_order.id = judged.order_id',
    actedOn: 'personnel_order.ordered_on',
    isAct: `judged.state in ('ordered', 'replaced')`,
  },
  SalaryRound: {from: 'salary_round as judged', actedOn: 'judged.ordered_on'},
}

const draftableSubjects = ({modules}: RuleCatalogueDeps) =>
  listRuleSubjects(modules).flatMap((ruleSubject) => {
    const draftable = ruleSubject.duty ? undefined : draftableRecords[ruleSubject.record]
    return draftable ? [{...draftable, ruleSubject}] : []
  })

type Options = {
  /** If set, a record that became final only after this date also counts as a draft. */
  on?: Day | Expression<unknown>
  /** If true, compliance results whose record has been deleted also count as results about drafts. */
  includesDeleted?: boolean
}

/**
 * Builds the SQL condition for the rows of `rule_result` that are only warnings because their record is still a draft.
 * Results of rules with a deadline are never included.
 */
export function draftWarningCondition(
  db: Reader,
  deps: RuleCatalogueDeps,
  {on, includesDeleted}: Options = {},
): SqlCondition {
  const parts = draftableSubjects(deps).map(({ruleSubject, from, actedOn, isAct = `${actedOn} is not null`}) => {
    const withDeadline = listRulesOfSubject(currentRuleCatalogue(deps), ruleSubject).filter(({versions}) =>
      versions.some(({dueOn}) => dueOn.length > 0),
    )
    const day = sql.raw(actedOn)
    const wasAct = on ? sql`(${sql.raw(isAct)}) and (${day} is null or ${day} <= ${on})` : sql.raw(isAct)
    const record = sql`select 1 from ${sql.raw(from)} where judged.id = rule_result.subject_id`
    const isDraft = includesDeleted
      ? sql`not exists (${record} and (${wasAct}))`
      : sql`exists (${record} and not (${wasAct}))`
    return sql`(rule_result.subject = ${ruleSubject.subject.name}
      and rule_result.rule_id not in (${sql.join(['', ...pluckIds(withDeadline)])}) and ${isDraft})`
  })
  return compileSqlCondition(db, sql<SqlBool>`(${sql.join([sql`1 = 0`, ...parts], sql` or `)})`)
}

/**
 * Builds the SQL condition for entries in the log of removed breaches that were really only warnings about drafts.
 * Earlier Mukda releases logged those too.
 */
export const removedDraftWarningCondition = (db: Reader, deps: RuleCatalogueDeps): SqlCondition =>
  draftWarningCondition(db, deps, {on: sql`rule_result.removed_on`})

/**
 * Whether a stored breach is only a warning about a draft record. The record's current status is not enough, because it
 * may have been approved since the breach was found. The reasons stored with the breach are therefore examined too.
 */
export async function isWarningAboutDraftRecord(db: Reader, deps: Deps, breach: RuleResultTable): Promise<boolean> {
  const {id, subject, dueOn, countsOn, grounds, asOf} = breach
  if (dueOn !== null || !draftableSubjects(deps).some(({ruleSubject}) => ruleSubject.subject.name === subject))
    return false
  if (parseGrounds(grounds, asOf).reasons.some(({fact, actual}) => fact === 'approvedOn' && actual === null))
    return true
  // The condition is built with `deps.db` instead of the transaction, because a transaction treats compiling raw SQL as
  // a database write.
  const isWarning = draftWarningCondition(deps.db, deps, {includesDeleted: countsOn === null})
  return (await db.selectFrom('ruleResult').select('id').where('id', '=', id).where(isWarning).execute()).length > 0
}
