// Decides which compliance results are confidential. That depends both on the record that was checked and on the rule.
import {type Expression, sql} from 'kysely'
import {compileSqlCondition, type Module, type Reader, recordKinds, type SqlCondition, type Subject} from '#core'
import type {RuleSubject} from '#core/rules'
import {pluckIds} from '#lib'
import {loadBuiltInRuleCatalogue, type RuleCatalogueDeps} from '../catalogue.ts'
import {usedRuleFacts} from '../rule-facts.ts'
import {listRuleSubjects} from '../rule-subject.ts'

/**
 * The SQL condition for a non-secret committee. A fact-finding committee is secret, because its mere existence reveals
 * a disciplinary case.
 */
const isOpenCommittee = sql`committee.kind <> 'fact-finding'`

/**
 * Some types of record, such as resolutions, can be either secret or open. For each, this subquery returns a row only
 * if the checked record is open. A deleted record returns no row, which is intended, because it may have been secret.
 */
const nonSecretRecordQueries: Partial<Record<Subject, Expression<unknown>>> = {
  OrderLine: sql`select 1 from personnel_order_line as line join personnel_order on personnel_order.id = line.order_id
    where line.id = rule_result.subject_id and coalesce(personnel_order.secret, 0) = 0`,
  Committee: sql`select 1 from committee where committee.id = rule_result.subject_id and ${isOpenCommittee}`,
  Resolution: sql`select 1 from resolution join committee on committee.id = resolution.committee_id
    left join agenda_item on agenda_item.id = resolution.item_id
    where resolution.id = rule_result.subject_id and coalesce(agenda_item.secrecy, 'open') = 'open' and ${isOpenCommittee}`,
  // A meeting is treated as non-secret even if some of its agenda items are secret. People know that the meeting took
  // place, so leaving it out of the statement would reveal that it had secret items.
  Meeting: sql`select 1 from meeting join committee on committee.id = meeting.committee_id
    where meeting.id = rule_result.subject_id and ${isOpenCommittee}`,
}

/**
 * Whether all compliance results for this type of record must be treated as secret. If only some records of a type are
 * secret, `nonSecretRecordQueries` needs a query that tells them apart. Without one, all of that type's results count
 * as secret.
 */
export const areAllSubjectResultsSecret = (modules: readonly Module[], {secret, record}: RuleSubject): boolean =>
  secret === true ||
  modules.some(({discreet, records}) => discreet && records?.[record]) ||
  (recordKinds({modules}).get(record)?.isSecret !== undefined && !nonSecretRecordQueries[record])

/**
 * The rule on eligibility for a pay rise. It looks at disciplinary penalties, but its figures need not be secret: a
 * penalty is only one of five conditions, so the number of breaches does not reveal that anyone was penalised.
 */
const eligibilityRule = 'civil-service/pay-rise-eligibility'

/**
 * Lists the IDs of the rules whose result counts would reveal disciplinary cases. Rules that the office added and later
 * revoked are included.
 */
export function disciplinaryRuleIds(deps: RuleCatalogueDeps): string[] {
  const names = listRuleSubjects(deps.modules).flatMap(({subject: {facts}}) =>
    Object.keys(facts).filter((name) => facts[name]?.disciplinary),
  )
  const shipped = [...loadBuiltInRuleCatalogue(deps).rules.values()].filter(
    (rule) => rule.id !== eligibilityRule && usedRuleFacts(rule).some((name) => names.includes(name)),
  )
  const changes = deps.officeLaw.changes.filter(({content}) => names.some((name) => readsFact(content, name)))
  return [...new Set([...pluckIds(shipped), ...changes.map(({ruleId}) => ruleId)])]
}

/**
 * Whether a rule change's JSON has a condition on the given field (fact). Searching for the name as a JSON value is
 * enough, because conditions use field names as values, whereas test cases use them only as keys.
 */
const readsFact = (content: string, name: string): boolean => new RegExp(`"${name}"(?!:)`).test(content)

/**
 * Builds the SQL condition that selects the non-secret rows of `rule_result`. These are the results counted in the
 * office's compliance statement.
 */
export function nonSecretResultCondition(db: Reader, deps: RuleCatalogueDeps): SqlCondition {
  const {modules} = deps
  const parts = listRuleSubjects(modules)
    .filter((each) => !areAllSubjectResultsSecret(modules, each))
    .map(({subject, record, duty}) =>
      nonSecretRecordQueries[record] && !duty
        ? sql`(rule_result.subject = ${subject.name} and exists (${nonSecretRecordQueries[record]}))`
        : sql`rule_result.subject = ${subject.name}`,
    )
  const secretRules = sql.join(['', ...disciplinaryRuleIds(deps)])
  return compileSqlCondition(db, sql`(rule_result.rule_id not in (${secretRules}) and (${sql.join(parts, sql` or `)}))`)
}

/** The types of record that are not secret, but that no API token may read. */
const recordsClosedToTokens: readonly Subject[] = ['SalaryRound', 'SalaryLine', 'DataRequest', 'DataBreach']

/**
 * Builds the SQL condition for the results that an API token may get. It leaves out the results of secret records and of
 * `recordsClosedToTokens`. The deadline of a calendar duty reveals no such record.
 */
export function openToTokensCondition(db: Reader, {modules}: RuleCatalogueDeps): SqlCondition {
  const subjects = listRuleSubjects(modules)
  const closed = subjects.filter(
    ({secret, record, duty}) => secret || (!duty && recordsClosedToTokens.includes(record)),
  )
  const parts = [
    sql`rule_result.subject not in (${sql.join(['', ...closed.map(({subject}) => subject.name)])})`,
    ...subjects
      .filter(({record, duty}) => nonSecretRecordQueries[record] && !duty)
      .map(
        ({subject, record}) =>
          sql`(rule_result.subject <> ${subject.name} or exists (${nonSecretRecordQueries[record]}))`,
      ),
  ]
  return compileSqlCondition(db, sql`(${sql.join(parts, sql` and `)})`)
}

/**
 * The SQL condition for confidential compliance results, which belong in the compliance statement's secret annex. Pass
 * `among` to limit them to the results that a user may see.
 */
export const secretResultCondition = (db: Reader, deps: RuleCatalogueDeps, among?: SqlCondition): SqlCondition =>
  compileSqlCondition(db, sql`(not ${nonSecretResultCondition(db, deps)} and ${among ?? sql`1 = 1`})`)
