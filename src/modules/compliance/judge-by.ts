import type {Deps, Reader} from '#core'
import type {Evaluation, Facts} from '#core/rules'
import {evaluateByClosures, periodsOf, readFacts, ruleOf} from '#core/rules/engine'
import {calendarOf, type Day} from '#thai'
import {catalogueOf} from './catalogue.ts'
import {officeParameters} from './office-parameter.store.ts'

/**
 * Asks rules beforehand what they would say of some facts, with the office's own numbers. Nothing is stored, and
 * holidays are not known. The function that it returns throws an Error for facts that are impossible.
 */
export async function judgeBy(deps: Pick<Deps, 'modules'>, db: Reader, ids: readonly string[], asOf: Day) {
  const own = await officeParameters(db)
  const calendar = calendarOf([], [])
  const rules = ids.map((id) => ruleOf(catalogueOf(deps), id)).map((rule) => ({rule, periods: periodsOf(rule, own)}))
  return (facts: Facts): Evaluation[] =>
    rules.map(({rule, periods}) => {
      const read = readFacts(rule.subject, facts, asOf)
      if (!read.ok) throw new Error(`impossible facts for ${rule.id}: ${read.problems.map(({field}) => field)}`)
      return evaluateByClosures(rule, periods, {asOf, calendar, facts: read.facts})
    })
}
