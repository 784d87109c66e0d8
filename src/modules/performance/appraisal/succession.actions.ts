// Reassigns the pending steps of an appraisal to the superiors now in office. Completed steps keep their original
// superiors.
import {differs, type Tx} from '#core'
import {departedAmong} from '#modules/personnel'
import {formsOfRound, sharesOfRound} from './forms.store.ts'
import {forms, shares} from './records.store.ts'
import {type AssessingHouse, superiorsInOffice} from './superiors.ts'
import type {AppraisalShareTable, AppraisalTable} from './tables.ts'

/** Returns the superiors for an appraisal's remaining steps. `last` is its last segment. */
export function openPlaces(
  house: AssessingHouse,
  form: AppraisalTable,
  last: AppraisalShareTable,
): Partial<AppraisalTable> {
  const {assessorId, assessorOffice} = last
  const isForwarded = form.state === 'forwarded'
  const after = [assessorId ?? assessorOffice, isForwarded ? (form.reviewerId ?? form.reviewerOffice) : null]
  const [next, second] = superiorsInOffice(house, last, last.endsOn, after)
  if (!next && form.state !== 'under-way') return {}
  if (next && isForwarded) return {upperId: next.officialId, upperOffice: next.office}
  return {
    assessorId,
    assessorOffice,
    reviewerId: next?.officialId ?? null,
    reviewerOffice: next?.office ?? null,
    upperId: second?.officialId ?? null,
    upperOffice: second?.office ?? null,
  }
}

/**
 * Reassigns a round's pending steps to the successors of departed superiors, even if an appraisal is partly scored or
 * its official has left.
 * @returns The IDs of the changed appraisals.
 */
export async function followSuccessors(tx: Tx, roundId: string, house: AssessingHouse): Promise<string[]> {
  const all = await sharesOfRound(tx.db, roundId)
  const named = all.flatMap(({assigned, assessorId}) => (assigned === 1 && assessorId ? assessorId : []))
  const gone = await departedAmong(tx.db, named, tx.today)
  const changed: string[] = []
  const lastShares = new Map(all.map((share) => [share.appraisalId, share]))
  for (const share of all) {
    // A segment without an appraiser is skipped, because it waits for HR to resolve a circular assignment.
    const follows = share.assigned === 1 ? gone.has(share.assessorId ?? '') : (share.assessorId ?? share.assessorOffice)
    if (share.state === 'scored' || !follows) continue
    const [assessor] = superiorsInOffice(house, share, share.startsOn)
    const next = {assessorId: assessor?.officialId ?? null, assessorOffice: assessor?.office ?? null, assigned: 0}
    if (!differs(share, next)) continue
    await shares.update(tx, share, next)
    Object.assign(share, next)
    changed.push(share.appraisalId)
  }
  for (const form of await formsOfRound(tx.db, roundId)) {
    const last = lastShares.get(form.id)
    if (!last || !['under-way', 'scored', 'forwarded'].includes(form.state)) continue
    const places = openPlaces(house, form, last)
    if (!differs(form, places)) continue
    await forms.update(tx, form, places)
    changed.push(form.id)
  }
  return changed
}
