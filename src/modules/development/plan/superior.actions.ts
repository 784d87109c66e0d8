// A plan goes with its official: to another unit, and to whoever heads it.

import {differs, type Reader, transact, translator} from '#core'
import {superiorsIn} from '#modules/performance'
import type {JobRunner} from '#services/jobs'
import {type Day, fiscalYearOf} from '#thai'
import {officialsOf} from '../names.store.ts'
import {runningPlans} from './plan.store.ts'
import {plans} from './plan.ts'

type Official = {id: string; unitId: string}

/** @returns the columns of a plan that say where each of these officials works today, and under whom */
export async function placesOf(db: Reader, officials: Official[], today: Day) {
  if (!officials[0]) return []
  const above = await superiorsIn(db, officials[0].unitId, today)
  const chains = officials.map((official) => ({unitId: official.unitId, chain: above(official)}))
  const heads = await officialsOf(db, [...new Set(chains.flatMap(({chain}) => chain[0] ?? []))])
  return chains.map(({unitId, chain: [superiorId = null, upperId = null]}) => ({
    unitId,
    superiorId,
    upperId,
    superiorName: heads.get(superiorId ?? '')?.name ?? translator('th')('individualPlan.governor'),
  }))
}

/** What was agreed stays agreed under a new superior. */
export const followSuperiors: JobRunner = async (deps, {caller}) => {
  const open = await runningPlans(deps.db, fiscalYearOf(deps.clock.today()))
  const officials = open.map(({officialId, worksIn}) => ({id: officialId, unitId: worksIn}))
  const places = await placesOf(deps.db, officials, deps.clock.today())
  let changed = 0
  for (const [at, plan] of open.entries()) {
    const place = places[at]
    if (!place || !differs(plan, place)) continue
    await transact(deps, caller, async (tx) => plans.change(tx, await plans.locked(tx, plan.id, null), place, 'handed'))
    changed += 1
  }
  return {changed}
}
