// Divides results into open and secret ones, as `isSecretResult` does for a single result.
import {type Expression, sql} from 'kysely'
import {compiledCondition, type Module, type Reader, recordKinds, type SqlCondition, type Subject} from '#core'
import type {RuleSubject} from '#core/rules'
import {ruleSubjectsOf} from '../rule-subject.ts'

/** Kinds of record of which only some are secret. A deleted record may have been secret, so it never counts as open. */
const openRecord: Partial<Record<Subject, Expression<unknown>>> = {
  OrderLine: sql`select 1 from personnel_order_line as line join personnel_order on personnel_order.id = line.order_id
    where line.id = rule_result.subject_id and coalesce(personnel_order.secret, 0) = 0`,
  Resolution: sql`select 1 from resolution left join agenda_item on agenda_item.id = resolution.item_id
    where resolution.id = rule_result.subject_id and coalesce(agenda_item.secrecy, 'open') = 'open'`,
  Meeting: sql`select 1 from meeting where meeting.id = rule_result.subject_id and coalesce(meeting.secret, 0) = 0`,
}

/** Whether all results of a subject are secret. That includes a kind with secret records that `openRecord` lacks. */
export const isWhollySecret = (modules: readonly Module[], {secret, record}: RuleSubject): boolean =>
  secret === true ||
  modules.some(({discreet, records}) => discreet && records?.[record]) ||
  (recordKinds({modules}).get(record)?.isSecret !== undefined && !openRecord[record])

/** The condition on `rule_result` for the results that the office's statement counts. */
export function openResults(db: Reader, modules: readonly Module[]): SqlCondition {
  const parts = ruleSubjectsOf(modules)
    .filter((each) => !isWhollySecret(modules, each))
    .map(({subject, record, duty}) =>
      openRecord[record] && !duty
        ? sql`(rule_result.subject = ${subject.name} and exists (${openRecord[record]}))`
        : sql`rule_result.subject = ${subject.name}`,
    )
  return compiledCondition(db, sql`(${sql.join(parts, sql` or `)})`)
}

/** The condition for the results of the secret annex, all of them or those `among` a reader's. */
export const secretResults = (db: Reader, modules: readonly Module[], among?: SqlCondition): SqlCondition =>
  compiledCondition(db, sql`(not ${openResults(db, modules)} and ${among ?? sql`1 = 1`})`)
