import type {Tx} from '#core'
import {invalid, type Problem} from '#lib'
import {countYear} from '../../audit-year.store.ts'
import {auditables, auditablesOfYear} from '../universe/auditable.store.ts'
import {lastScores} from './last-score.store.ts'
import {yearToScore} from './risk-assessment.actions.ts'

/**
 * Lets things that nobody has scored this year keep their last score, which only the head can do.
 * @throws Refusal not-found, forbidden; conflict: concluded or frozen; invalid at `things`: scored by now, or never
 */
export async function carryScores(tx: Tx, unitId: string, input: {year: number; things: string[]; reason: string}) {
  const {year, reason} = input
  tx.require('conclude', 'RiskAssessment', {unitId})
  await yearToScore(tx, unitId, year)
  const things = new Map((await auditablesOfYear(tx.db, unitId, year)).map((thing) => [thing.id, thing]))
  const lastOf = await lastScores(tx.db, unitId, year)
  const problems: Problem[] = []
  const wrong = (key: string, name = '') => problems.push({field: 'things', message: {key, values: {name}}})
  for (const id of input.things) {
    const thing = things.get(id)
    const last = thing && lastOf(thing)
    if (!thing) wrong('risk.problem.gone')
    else if (thing.risk !== null) wrong('risk.problem.scored', thing.name)
    else if (!last) wrong('risk.problem.noLast', thing.name)
    else {
      const carried = {risk: last.risk, carriedFromYear: last.fiscalYear, carriedReason: reason}
      const event = {after: {risk: last.risk / 100, fiscalYear: last.fiscalYear}, reason}
      await auditables.change(tx, await auditables.locked(tx, id, null), carried, 'risk-carried', event)
    }
  }
  if (problems.length > 0) throw invalid(problems)
  await countYear(tx.db, unitId, year)
}
