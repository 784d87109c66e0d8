import type {Reader, Tx} from '#core'
import {listOfferedMatters, makeMatterSecret, withdrawOfferedMatter} from '#modules/committee'
import {disputeSubject} from '../consumer/consumer.ts'
import {matterSubject} from '../matter/matter.ts'

/**
 * The record types under which a matter can reach a committee: the matter itself, or its consumer dispute, which has
 * the same ID.
 */
export const matterAgendaProposalSubjects = [matterSubject, disputeSubject]

/** Withdraws a matter's proposals and agenda items that no committee has started to discuss. */
export async function withdrawMatterFromCommittees(
  tx: Tx,
  id: string,
  subjects = matterAgendaProposalSubjects,
): Promise<void> {
  for (const subject of subjects) {
    const loadOffers = () => listOfferedMatters(tx.db, subject, [id])
    // A matter may have been proposed several times, so the list is reloaded after each withdrawal.
    for (const at of (await loadOffers()).keys()) {
      const offered = (await loadOffers())[at]
      if (offered) await withdrawOfferedMatter(tx, offered)
    }
  }
}

/** Marks a matter's committee items as confidential. */
export async function makeMatterAgendaItemsConfidential(tx: Tx, id: string): Promise<void> {
  for (const subject of matterAgendaProposalSubjects)
    for (const offered of await listOfferedMatters(tx.db, subject, [id])) await makeMatterSecret(tx, offered)
}

/** Whether a matter waits in a committee's queue of proposals or on its agenda. */
export const isMatterAwaitingCommittee = async (db: Reader, id: string): Promise<boolean> =>
  (await listOfferedMatters(db, matterSubject, [id])).some(
    ({offer, items}) => offer.state === 'waiting' || items.some(({state}) => state === 'waiting'),
  )
