// A referred dispute before the sub-committee, where the office keeps that committee here.
import {mattersOf, takeBack} from '../../committee/index.ts'
import {canSome} from '../../platform/access/ability.ts'
import type {OfferKind} from '../../platform/slice.ts'
import type {Listener, Work} from '../../platform/work.ts'
import {matterNumber, matterSubject} from '../matter/matter.ts'
import {disputeOf, disputesReferred, handedOverAmong} from './consumer.store.ts'
import {disputeSubject} from './consumer.ts'

/** The committee learns neither who the buyer is nor what was said in mediation. */
export const offeredDisputes: OfferKind = {
  label: 'consumer.many',
  may: (ability) => canSome(ability, 'keep', matterSubject),
  offers: async ({db}, ability, which) =>
    (await disputesReferred(db, ability, which)).map((row) => ({
      id: row.id,
      unitId: row.unitId,
      title: `เรื่องร้องทุกข์ของผู้บริโภค ที่ ${matterNumber(row)}`,
      background: `ผู้ประกอบธุรกิจ: ${row.firmName}\nสินค้าหรือบริการ: ${row.goods}\nความเสียหาย: ${row.damage}\nความประสงค์: ${row.wish}`,
      proposal: row.opinion,
      secret: true,
    })),
  async concerned(db, id) {
    const dispute = await disputeOf(db, id)
    return dispute ? [{officialId: null, name: dispute.firmName}] : []
  },
}

/** Takes back what a committee has not begun with. */
export async function withdrawOffers(work: Work, ids: readonly string[]): Promise<void> {
  for (const offered of await mattersOf(work.db, disputeSubject, ids)) await takeBack(work, offered)
}

export const withdrawHandedOver: Listener = {
  hears: [matterSubject],
  async listen(work, events) {
    const ids = events.filter(({type}) => !type.endsWith('.received')).map(({subjectId}) => subjectId)
    if (ids.length === 0) return
    const gone = await handedOverAmong(work.db, [...new Set(ids)])
    await withdrawOffers(
      work,
      gone.map(({id}) => id),
    )
  },
}
