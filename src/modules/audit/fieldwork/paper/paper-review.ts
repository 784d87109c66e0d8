// Who may review a working paper today.
import type {Reader} from '#core'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import type {EngagementTable, WorkingPaperTable} from '../engagement/tables.ts'
import type {ReviewerEligibilityParams} from '../programme/review-method.ts'
import {listImpairments} from '../team/impairment.store.ts'
import {listActivePeerReviewers, listAuditUnitSigners, listLinkedOfficialIds} from './signer.store.ts'
import {workingPaperAuthorIds} from './working-paper.ts'

/**
 * Loads the data that decides who may review a working paper, with a constant number of queries. Auditors whose
 * objectivity is impaired in this engagement are left out.
 */
export async function loadWorkingPaperReviewParams(
  db: Reader,
  engagement: EngagementTable,
  paper: WorkingPaperTable,
  today: Day,
): Promise<ReviewerEligibilityParams> {
  const authorIds = [
    ...new Set([...workingPaperAuthorIds(paper), ...[paper.preparerId, paper.editedById].filter((id) => id !== null)]),
  ]
  const preparerIds = [...authorIds, ...(await listLinkedOfficialIds(db, authorIds))]
  const {signers: all, withoutAccount} = await listAuditUnitSigners(db, engagement.unitId, today)
  const others = all.flatMap(({accountId, officialId}) =>
    officialId === null || authorIds.includes(accountId) ? [] : officialId,
  )
  const impairments = await listImpairments(db, engagement, others, today)
  const barred = new Set(impairments.filter(({bars}) => bars).map(({officialId}) => officialId))
  const auditors = all.filter(({officialId}) => officialId === null || !barred.has(officialId))
  return {
    auditors,
    preparerIds,
    peers: await listActivePeerReviewers(db, engagement.id, today),
    preparedOn: paper.state === 'draft' ? null : paper.preparedOn,
    today,
    secondLookDays: await readSetting(db, 'audit.secondLookDays', today),
    barred: all.length - auditors.length,
    withoutAccount: withoutAccount.length,
  }
}
