// Decides who may issue a proposed amendment or withdrawal of a finding. The proposer may do so only if no other
// auditor is available.
import type {Reader} from '#core'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import {listAuditUnitSigners, listLinkedOfficialIds} from '../../../fieldwork/paper/signer.store.ts'
import {isReviewer, type ReviewerEligibilityParams} from '../../../fieldwork/programme/review-method.ts'
import {listImpairments} from '../../../fieldwork/team/impairment.store.ts'
import type {EngagementTable} from '../../../tables.ts'
import type {FindingEditionTable} from '../tables.ts'

/**
 * Loads the data that decides who may approve and issue an amendment or withdrawal of a finding. The chief audit
 * executive issued the original finding, and so must take part in changing it, unless their independence is impaired.
 * If someone else proposed the change, the chief must therefore issue it (`byHead`). Peer reviewers are excluded,
 * because they cannot read findings.
 */
export async function loadEditionReviewParams(
  db: Reader,
  engagement: EngagementTable,
  {proposedBy, proposedOn}: FindingEditionTable,
  today: Day,
): Promise<ReviewerEligibilityParams & {byHead: boolean}> {
  const proposerIds = proposedBy === null ? [] : [proposedBy]
  const {signers: all} = await listAuditUnitSigners(db, engagement.unitId, today)
  const officials = all.flatMap(({officialId}) => officialId ?? [])
  const found = await listImpairments(db, engagement, officials, today)
  const auditors = all.filter(({officialId}) => !found.some((each) => each.bars && each.officialId === officialId))
  const params = {
    auditors,
    preparerIds: [...proposerIds, ...(await listLinkedOfficialIds(db, proposerIds))],
    peers: [],
    preparedOn: proposedOn,
    today,
    secondLookDays: await readSetting(db, 'audit.secondLookDays', today),
  }
  const {signers: chiefs} = await listAuditUnitSigners(db, engagement.unitId, today, ['chief-auditor'])
  const heads = auditors.filter(({accountId}) => chiefs.some((chief) => chief.accountId === accountId))
  const byHead = heads.length > 0 && heads.every(({accountId}) => isReviewer(params, accountId))
  return {...params, ...(byHead && {auditors: heads}), byHead}
}
