// Reassigns the pending steps of an appraisal to the superiors now in office. Completed steps keep their original
// superiors.
import {hasChangedFields, type Tx} from '#core'
import {findDepartedOfficialIds} from '#modules/personnel'
import {listRoundAppraisalSegments, listRoundAppraisals} from './forms.store.ts'
import {appraisalForms, appraisalSegments} from './records.store.ts'
import {type AppraisalHierarchy, listSuperiorsOrSuccessors} from './superiors.ts'
import type {AppraisalSegmentTable, AppraisalTable} from './tables.ts'

/**
 * Works out which superiors must perform an appraisal's remaining steps, such as scoring and review. Returns the
 * appraisal columns to update. `last` is the final segment of the appraisal period.
 */
export function resolvePendingStepSuperiors(
  hierarchy: AppraisalHierarchy,
  form: AppraisalTable,
  last: AppraisalSegmentTable,
): Partial<AppraisalTable> {
  const {assessorId, assessorOffice} = last
  const isForwarded = form.state === 'forwarded'
  const after = [assessorId ?? assessorOffice, isForwarded ? (form.reviewerId ?? form.reviewerOffice) : null]
  const [next, second] = listSuperiorsOrSuccessors(hierarchy, last, last.endsOn, after)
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
export async function reassignAppraisalsToSuccessors(
  tx: Tx,
  roundId: string,
  hierarchy: AppraisalHierarchy,
): Promise<string[]> {
  const all = await listRoundAppraisalSegments(tx.db, roundId)
  const named = all.flatMap(({assigned, assessorId}) => (assigned === 1 && assessorId ? assessorId : []))
  const gone = await findDepartedOfficialIds(tx.db, named, tx.today)
  const changed: string[] = []
  const lastShares = new Map(all.map((share) => [share.appraisalId, share]))
  for (const share of all) {
    // Decide whether to look up the appraiser again for this segment (a part of the appraisal period). A segment with
    // no appraiser is skipped, because HR must first resolve a circular assignment.
    const follows = share.assigned === 1 ? gone.has(share.assessorId ?? '') : (share.assessorId ?? share.assessorOffice)
    if (share.state === 'scored' || share.assignedAfterLeaving === 1 || !follows) continue
    const [assessor] = listSuperiorsOrSuccessors(hierarchy, share, share.startsOn)
    const next = {assessorId: assessor?.officialId ?? null, assessorOffice: assessor?.office ?? null, assigned: 0}
    if (!hasChangedFields(share, next)) continue
    await appraisalSegments.update(tx, share, next)
    Object.assign(share, next)
    changed.push(share.appraisalId)
  }
  for (const form of await listRoundAppraisals(tx.db, roundId)) {
    const last = lastShares.get(form.id)
    if (!last || !['under-way', 'scored', 'forwarded'].includes(form.state)) continue
    const places = resolvePendingStepSuperiors(hierarchy, form, last)
    if (!hasChangedFields(form, places)) continue
    await appraisalForms.update(tx, form, places)
    changed.push(form.id)
  }
  return changed
}
