import type {Tx} from '#core'
import {addParties, makeSecret, mattersOf, takeBack} from '#modules/committee'
import type {Concerned} from '#services/agenda-offers'
import {disputeSubject} from '../consumer/consumer.ts'
import {matterSubject} from '../matter/matter.ts'

/**
 * The record types under which a matter can reach a committee: the matter itself, or its consumer dispute, which has
 * the same ID.
 */
export const offeredAs = [matterSubject, disputeSubject]

/** Withdraws a matter's proposals and agenda items that no committee has started to discuss. */
export async function takeFromCommittees(tx: Tx, id: string, subjects = offeredAs): Promise<void> {
  for (const subject of subjects) {
    const look = () => mattersOf(tx.db, subject, [id])
    // A matter may have been proposed several times, so the list is reloaded after each withdrawal.
    for (const at of (await look()).keys()) {
      const offered = (await look())[at]
      if (offered) await takeBack(tx, offered)
    }
  }
}

/**
 * Marks a matter's committee items as confidential, and excludes the people whom the matter concerns from their
 * discussion.
 */
export async function closeAtCommittees(tx: Tx, id: string, concerned: readonly Concerned[] = []): Promise<void> {
  for (const subject of offeredAs)
    for (const offered of await mattersOf(tx.db, subject, [id])) {
      await makeSecret(tx, offered)
      await addParties(tx, offered, concerned)
    }
}
