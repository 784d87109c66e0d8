// Lets an office's performance agreement be proposed for a committee's agenda. The committee can consider it before
// signing, or review its results later.
import {canSome, rowById} from '#core'
import type {AgendaProposalKind} from '#services/agenda-offers'
import {listAgreementsForAgenda} from './agreement.store.ts'
import {agreementTitle} from './agreement.ts'

export const agreementAgendaProposalKind: AgendaProposalKind = {
  label: 'agreement.offered',
  may: (ability) => canSome(ability, 'offer', 'Agreement'),
  async offers({db}, ability, which) {
    const rows = await listAgreementsForAgenda(db, ability, which)
    return rows.map((row) => ({
      id: row.id,
      unitId: row.unitId,
      title: agreementTitle(row),
      background: `${row.unitName} กำหนดตัวชี้วัดไว้ ${Number(row.indicators)} ตัว ผู้ทำคำรับรอง ${row.makerName}`,
      proposal: 'พิจารณาตัวชี้วัด น้ำหนัก และเป้าหมาย',
      secret: false,
    }))
  },
  // No one is recused. The targets belong to the office rather than to a person, so its head may take part in the
  // discussion.
  concerned: async () => [],
  isAbandoned: async (db, id) => (await rowById(db, 'agreement', id))?.state === 'cancelled',
  sharesFiles: true,
}
