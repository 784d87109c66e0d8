// Earlier releases printed a probation in an appointment order without starting it in the personnel file.
import {type Ability, cached, can, type Reader} from '#core'
import {pluckIds} from '#lib'
import {civilServant} from '../official/official.ts'
import {leftServiceStatus} from '../official/official-status.ts'
import {loadProbationAndAbsenceHistory} from '../official/rule-subject/rule-subject.past.store.ts'
import {officialsByIds, orderById} from '../order/order.store.ts'
import {findReinstatingLines} from '../order/reinstatement.ts'
import {readProbationResultOrders} from './history.store.ts'

/** Reads the first appointments of serving civil servants whose file has never shown a probation, oldest first. */
export async function readUnstartedProbations(db: Reader) {
  const lines = await db
    .selectFrom('personnelOrderLine as line')
    .innerJoin('personnelOrder', 'personnelOrder.id', 'line.orderId')
    .innerJoin('official', 'official.id', 'line.officialId')
    .selectAll('line')
    .where('personnelOrder.kind', 'in', ['instate', 'correct'])
    .where('personnelOrder.state', '=', 'applied')
    .where('line.action', '=', 'instate')
    .where('line.heldBefore', 'is', null)
    .where('official.personnelType', '=', civilServant)
    .where('official.status', '<>', leftServiceStatus)
    .where('official.onProbationSince', 'is', null)
    .where('official.probationEvaluations', '=', 0)
    .orderBy('personnelOrder.effectiveOn')
    .orderBy('line.id')
    .execute()
  const people = await officialsByIds(
    db,
    lines.map(({officialId}) => officialId),
  )
  const ids = pluckIds([...people.values()])
  const past = await loadProbationAndAbsenceHistory(db, ids)
  const decided = new Set((await readProbationResultOrders(db, ids)).map(({officialId}) => officialId))
  const found = []
  for (const [orderId, own] of Map.groupBy(lines, ({orderId}) => orderId)) {
    const order = await orderById(db, orderId)
    if (!order) continue
    const reinstating = await findReinstatingLines(db, order, own)
    for (const line of own) {
      const row = people.get(line.officialId)
      const hadOne = decided.has(line.officialId) || past.get(line.officialId)?.some((each) => each.onProbationSince)
      if (row && !hadOne && !reinstating.includes(line)) found.push({line, order, row})
    }
  }
  return found
}

export type UnstartedProbation = Awaited<ReturnType<typeof readUnstartedProbations>>[number]

export const canStartProbation = (ability: Ability, {order, row}: UnstartedProbation): boolean =>
  can(ability, 'draft', 'Order', order) && can(ability, 'correct', 'Official', row)

const loadUnstartedProbations = cached(readUnstartedProbations)

export const listUnstartedProbations = async (db: Reader, ability: Ability): Promise<UnstartedProbation[]> =>
  (await loadUnstartedProbations(db)).filter((each) => canStartProbation(ability, each))
