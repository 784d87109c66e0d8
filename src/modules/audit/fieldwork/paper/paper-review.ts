// Who may review a working paper today.
import type {Reader} from '#core'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import type {EngagementTable, WorkingPaperTable} from '../engagement/tables.ts'
import type {ReviewParams} from '../programme/review-method.ts'
import {impairmentsOf} from '../team/impairment.store.ts'
import {officialsOf, peersOn, staffOf} from './signer.store.ts'
import {handsOf} from './working-paper.ts'

/**
 * Loads the data that decides who may review a working paper, with a constant number of queries. Auditors whose
 * objectivity is impaired in this engagement are left out.
 */
export async function requestedPaperReview(
  db: Reader,
  engagement: EngagementTable,
  paper: WorkingPaperTable,
  today: Day,
): Promise<ReviewParams> {
  const hands = [...new Set([...handsOf(paper), ...[paper.preparerId, paper.editedById].filter((id) => id !== null)])]
  const preparerIds = [...hands, ...(await officialsOf(db, hands))]
  const {signers: all, withoutAccount} = await staffOf(db, engagement.unitId, today)
  const others = all.flatMap(({accountId, officialId}) =>
    officialId === null || hands.includes(accountId) ? [] : officialId,
  )
  const bearing = await impairmentsOf(db, engagement, others, today)
  const barred = new Set(bearing.filter(({bars}) => bars).map(({officialId}) => officialId))
  const auditors = all.filter(({officialId}) => officialId === null || !barred.has(officialId))
  return {
    auditors,
    preparerIds,
    peers: await peersOn(db, engagement.id, today),
    preparedOn: paper.state === 'draft' ? null : paper.preparedOn,
    today,
    secondLookDays: await readSetting(db, 'audit.secondLookDays', today),
    barred: all.length - auditors.length,
    withoutAccount: withoutAccount.length,
  }
}
