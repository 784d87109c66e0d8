// Calculates how many audits of a plan are unfinished, and the date on which the plan was completed.
import type {Reader} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import type {PlanEditionTable} from './tables.ts'

/**
 * The progress of an annual audit plan. `carriedOutOn` is the date on which its last audit was finished or dropped, or
 * null while any audit remains.
 */
type Progress = {itemsNotDone: number; carriedOutOn: Day | null}

const notApproved: Progress = {itemsNotDone: 0, carriedOutOn: null}

const isOnOrBefore = (date: Day | null, day: Day) => date !== null && date <= day

/**
 * Returns a function that gives an annual plan's progress by plan ID. A planned audit is done when its fieldwork has
 * ended or a later plan has dropped it. A consulting engagement is done when its report is submitted.
 * @param editions the editions of all plans of the audit units, ordered by edition number
 */
export async function readPlanProgress(
  db: Reader,
  editions: PlanEditionTable[],
  today: Day,
): Promise<(planId: string) => Progress> {
  const approved = editions.filter(
    ({state, approvedOn}) => ['approved', 'superseded'].includes(state) && isOnOrBefore(approvedOn, today),
  )
  if (approved.length === 0) return () => notApproved
  const ids = pluckIds(approved)
  const items = await db
    .selectFrom('planItem')
    .select(['editionId', 'lineageId'])
    .where('editionId', 'in', ids)
    .execute()
  const drops = await db
    .selectFrom('planDrop')
    .select(['editionId', 'lineageId'])
    .where('editionId', 'in', ids)
    .execute()
  const audits = Map.groupBy(await finishedAudits(db), ({lineageId}) => lineageId)

  return (planId) => {
    const ownIds = pluckIds(approved.filter((edition) => edition.planId === planId))
    if (ownIds.length === 0) return notApproved
    const ownItems = items.filter(({editionId}) => ownIds.includes(editionId))
    function countLeft(day: Day): number {
      const inForce = new Map(
        approved.filter(({approvedOn}) => isOnOrBefore(approvedOn, day)).map((each) => [each.planId, each.id]),
      )
      const inForceIds = new Set(inForce.values())
      const isDone = (lineageId: string) =>
        audits
          .get(lineageId)
          ?.some(({endedOn, cancelledOn}) => isOnOrBefore(endedOn, day) && !isOnOrBefore(cancelledOn, day)) ||
        drops.some((drop) => drop.lineageId === lineageId && inForceIds.has(drop.editionId))
      const editionId = inForce.get(planId) ?? ownIds[0]
      return ownItems.filter((item) => item.editionId === editionId && !isDone(item.lineageId)).length
    }
    const ownAudits = ownItems.flatMap(({lineageId}) => audits.get(lineageId) ?? [])
    const changes = [
      ...approved.map(({approvedOn}) => approvedOn),
      ...ownAudits.flatMap(({endedOn, cancelledOn}) => [endedOn, cancelledOn]),
    ]
      .filter((day): day is Day => isOnOrBefore(day, today))
      .sort()
    const lastUnfinished = changes.findLastIndex((day) => countLeft(day) > 0)
    return {itemsNotDone: countLeft(today), carriedOutOn: changes[lastUnfinished + 1] ?? null}
  }
}

const finishedAudits = (db: Reader) =>
  db
    .selectFrom('engagement')
    .select('cancelledOn')
    .select(({fn}) => [
      fn.coalesce('planItemId', 'id').as('lineageId'),
      fn.coalesce('fieldworkEndedOn', 'reportSubmittedOn').as('endedOn'),
    ])
    .where((where) => where('fieldworkEndedOn', 'is not', null).or('reportSubmittedOn', 'is not', null))
    .execute()
