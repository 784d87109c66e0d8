import {canSome, type Module} from '#core'
import {literalMessage} from '#services/briefing'
import {fiscalYearOf} from '#thai'
import {riskPlanPath, riskPlanSubject} from '../control.ts'
import {riskPlans} from './plan.store.ts'
import {parseRiskSnapshot} from './plan.ts'

/**
 * Lists the risks of the latest approved plan for the Monday briefing. Each has its approved score, or its residual
 * score once results were reported.
 */
export const riskPlanBriefing: NonNullable<Module['briefing']> = async ({db}, {ability}, {from}) => {
  if (!canSome(ability, 'read', riskPlanSubject)) return []
  const plan = await riskPlans
    .all(db, ability)
    .where('approvedOn', 'is not', null)
    .where('fiscalYear', '<=', fiscalYearOf(from))
    .orderBy('fiscalYear', 'desc')
    .limit(1)
    .executeTakeFirst()
  if (!plan) return []
  const href = riskPlanPath(plan.id)
  const reported = new Map(parseRiskSnapshot(plan.figures).map((risk) => [risk.id, risk]))
  const items = parseRiskSnapshot(plan.content)
    .map(({id, risk, likelihood, impact}) => {
      const after = reported.get(id)
      return {risk, score: (after?.likelihoodAfter ?? likelihood) * (after?.impactAfter ?? impact)}
    })
    .sort((one, other) => other.score - one.score)
    .map(({risk, score}) => ({text: literalMessage(risk), note: {key: 'monday.score', values: {score}}, href}))
  return [{part: 'risks', count: items.length, list: 'monday.list.risks', href, lines: items}]
}
