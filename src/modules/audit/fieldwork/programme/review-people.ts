// Loads the people who may review a work programme on a given date.
import type {Reader} from '#core'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import type {EngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import {listActivePeerReviewers, listAuditUnitSigners, listLinkedOfficialIds} from '../paper/signer.store.ts'
import {listImpairments} from '../team/impairment.store.ts'
import {findProgrammeSubmission, programmePreparerIds} from './programme-review.ts'
import type {ReviewerEligibilityParams} from './review-method.ts'

/**
 * Loads the data that decides who may review a work programme, with a constant number of queries. Auditors whose
 * objectivity is impaired in this engagement are left out.
 */
export async function loadProgrammeReviewParams(
  db: Reader,
  file: EngagementWithRelatedRecords,
  today: Day,
): Promise<ReviewerEligibilityParams> {
  const {engagement} = file
  const authorIds = programmePreparerIds(file)
  const {signers: all, withoutAccount} = await listAuditUnitSigners(db, engagement.unitId, today)
  const others = all.flatMap(({accountId, officialId}) =>
    officialId === null || authorIds.includes(accountId) ? [] : officialId,
  )
  const found = await listImpairments(db, engagement, others, today)
  const barred = new Set(found.filter(({bars}) => bars).map(({officialId}) => officialId))
  const auditors = all.filter(({officialId}) => officialId === null || !barred.has(officialId))
  return {
    auditors,
    // Identify the authors by official id as well as account id, so that someone with a second account cannot review
    // their own work.
    preparerIds: [...authorIds, ...(await listLinkedOfficialIds(db, authorIds))],
    peers: await listActivePeerReviewers(db, engagement.id, today),
    preparedOn: findProgrammeSubmission(file)?.signedOn ?? null,
    today,
    secondLookDays: await readSetting(db, 'audit.secondLookDays', today),
    barred: all.length - auditors.length,
    withoutAccount: withoutAccount.length,
  }
}
