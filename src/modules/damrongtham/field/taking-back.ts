import type {Tx} from '#core'
import {addParties, makeSecret, mattersOf, takeBack} from '#modules/committee'
import type {Concerned} from '#services/agenda-offers'
import {disputeSubject} from '../consumer/consumer.ts'
import {matterSubject} from '../matter/matter.ts'

/** A matter comes before a committee as itself or as its dispute, which has its id. */
export const offeredAs = [matterSubject, disputeSubject]

/** Takes back what no committee has begun with. */
export async function takeFromCommittees(tx: Tx, id: string, subjects = offeredAs): Promise<void> {
  for (const subject of subjects) {
    const look = () => mattersOf(tx.db, subject, [id])
    // it may have been offered more than once; each look finds what the last one left
    for (const at of (await look()).keys()) {
      const offered = (await look())[at]
      if (offered) await takeBack(tx, offered)
    }
  }
}

/** What committees have of a matter becomes secret, and those whom it concerns leave the room. */
export async function closeAtCommittees(tx: Tx, id: string, concerned: readonly Concerned[] = []): Promise<void> {
  for (const subject of offeredAs)
    for (const offered of await mattersOf(tx.db, subject, [id])) {
      await makeSecret(tx, offered)
      await addParties(tx, offered, concerned)
    }
}
