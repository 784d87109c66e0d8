// Determines on which dates a matter counted as answered, from the dates of its referrals and its consumer dispute.
import type {Reader} from '#core'
import {pluckIds} from '#lib'
import type {Day} from '#thai'
import {findDispute} from '../consumer/consumer.store.ts'
import {listMatterReferrals, listReferralEntries} from '../link/link.store.ts'
import type {ReferralEntryTable, ReferralState, ReferralTable} from '../link/tables.ts'
import {noteKindCondition} from '../matter/matter.store.ts'
import type {MatterAnswerHistory} from './timeline.ts'

const stateAfterEntry: Partial<Record<ReferralEntryTable['kind'], ReferralState>> = {
  answer: 'answered',
  accepted: 'checked',
  more: 'sent',
  'not-ours': 'not-ours',
  dissolved: 'not-ours',
  ended: 'ended',
  'matter-joined': 'ended',
}

/**
 * Reads the occasions on which a matter was reopened or handed over to HR. After either event, an earlier answer no
 * longer makes the matter count as answered in reports. The IDs sort in the order in which the events were recorded.
 */
const readRestarts = (db: Reader, matterId: string) =>
  db
    .selectFrom('handover')
    .select(['id', 'handedOn as onDay'])
    .where('matterId', '=', matterId)
    .unionAll(
      db
        .selectFrom('matterNote')
        .select(['id', 'onDay'])
        .where('matterId', '=', matterId)
        .where(noteKindCondition('reopened')),
    )
    .execute()

export async function loadMatterAnswerHistory(db: Reader, matterId: string): Promise<MatterAnswerHistory> {
  const links = await listMatterReferrals(db, matterId)
  const newestEntries = links.length > 0 ? await listReferralEntries(db, pluckIds(links)) : []
  const {settledOn = null, unsettledKnownOn = null, decidedOn = null} = (await findDispute(db, matterId)) ?? {}
  const restarts = await readRestarts(db, matterId)

  function isAnsweredOn(day: Day): boolean {
    const hasCome = (date: Day | null): date is Day => date !== null && date <= day
    const pastRestarts = restarts.filter(({onDay}) => hasCome(onDay))
    function findState(link: ReferralTable) {
      if (!hasCome(link.sentOn) || (link.past === 1 && pastRestarts.some(({id}) => id > link.id))) return null
      const last = newestEntries.find(
        ({linkId, kind, onDay}) => linkId === link.id && kind in stateAfterEntry && hasCome(onDay),
      )
      const state = last ? stateAfterEntry[last.kind] : 'sent'
      return state === 'not-ours' && link.state === 'passed-on' ? link.state : state
    }
    const states = links.map(findState)
    if (states.includes('answered')) return true
    if (states.includes('sent') || states.includes('not-ours')) return false
    if (states.includes('checked')) return true
    const disputeEndedOn = hasCome(unsettledKnownOn) ? decidedOn : settledOn
    return hasCome(disputeEndedOn) && !pastRestarts.some(({onDay}) => onDay && onDay >= disputeEndedOn)
  }

  const entryDays = [...newestEntries, ...restarts].map(({onDay}) => onDay)
  const days = [...links.map(({sentOn}) => sentOn), ...entryDays, settledOn, unsettledKnownOn, decidedOn]
  return {days: days.filter((day) => day !== null), isAnsweredOn}
}
