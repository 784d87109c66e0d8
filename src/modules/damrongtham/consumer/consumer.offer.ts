// Proposes a referred dispute for the agenda of the consumer protection sub-committee, if the office manages that
// committee in Mukda.

import {canSome} from '#core'
import type {AgendaProposalKind} from '#services/agenda-offers'
import {listMatterParties} from '../concern/concern.store.ts'
import {matterNumber, matterSubject} from '../matter/matter.ts'
import {findDispute, listReferredDisputes} from './consumer.store.ts'

/**
 * Describes referred disputes as proposed agenda items. The committee learns neither who the buyer is nor what was said
 * in mediation.
 */
export const disputeAgendaProposals: AgendaProposalKind = {
  label: 'consumer.many',
  may: (ability) => canSome(ability, 'edit', matterSubject),
  offers: async ({db}, ability, which) =>
    (await listReferredDisputes(db, ability, which)).map((row) => ({
      id: row.id,
      unitId: row.unitId,
      title: `เรื่องร้องทุกข์ของผู้บริโภค ที่ ${matterNumber(row)}`,
      background: `ผู้ประกอบธุรกิจ: ${row.firmName}\nสินค้าหรือบริการ: ${row.goods}\nความเสียหาย: ${row.damage}\nความประสงค์: ${row.wish}`,
      proposal: row.opinion,
      secret: true,
    })),
  async concerned(db, id) {
    const dispute = await findDispute(db, id)
    return dispute ? [{officialId: null, name: dispute.firmName}, ...(await listMatterParties(db, id))] : []
  },
  concernedDependsOn: [matterSubject],
}
