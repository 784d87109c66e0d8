// Proposes findings as agenda items for a committee to follow up. The committee sees only what was issued to the
// agency, and no working papers.
import {canSome, rowById} from '#core'
import type {AgendaProposalKind} from '#services/agenda-offers'
import {formatDay} from '#thai'
import {listFindingsForAgenda, selectFindingOwner} from './offer.store.ts'

const long = (day: string | null) => (day === null ? '-' : formatDay(day, 'th', 'long'))

export const findingAgendaProposals: AgendaProposalKind = {
  label: 'finding.offered',
  may: (ability) => canSome(ability, 'follow-up', 'Finding'),
  async offers({db, clock}, ability, which) {
    const rows = await listFindingsForAgenda(db, ability, 'ids' in which ? which : {...which, overdueOn: clock.today()})
    return rows.map(({id, unitId, title, agencyName, issuedOn, dueOn, recommendation}) => ({
      id,
      unitId,
      title: `ติดตามข้อตรวจพบ: ${title}`,
      background: [
        `${agencyName} ได้รับแจ้งข้อตรวจพบเมื่อวันที่ ${long(issuedOn)} กำหนดแล้วเสร็จวันที่ ${long(dueOn)}`,
        ...(recommendation === null ? [] : [`ข้อเสนอแนะ: ${recommendation}`]),
      ].join('\n'),
      proposal: `ให้${agencyName}เร่งดำเนินการตามข้อเสนอแนะ และรายงานผลต่อที่ประชุม`,
      secret: false,
    }))
  },
  isAbandoned: async (db, id) => (await rowById(db, 'finding', id))?.state === 'withdrawn',
  async concerned(db, id) {
    const owner = (await selectFindingOwner(db, id))?.owner ?? null
    return owner === null ? [] : [{officialId: null, name: owner}]
  },
}
