import {mattersOf, takeBack} from '../../committee/index.ts'
import type {Work} from '../../platform/work.ts'
import {disputeSubject} from '../consumer/consumer.ts'
import {matterSubject} from '../matter/matter.ts'

/** A matter comes before a committee as itself or as its dispute, which has its id. */
export const offeredAs = [matterSubject, disputeSubject]

/** Takes back what no committee has begun with. */
export async function takeFromCommittees(work: Work, id: string, subjects = offeredAs): Promise<void> {
  for (const subject of subjects) {
    const look = () => mattersOf(work.db, subject, [id])
    // it may have been offered more than once; each look finds what the last one left
    for (const at of (await look()).keys()) {
      const offered = (await look())[at]
      if (offered) await takeBack(work, offered)
    }
  }
}
