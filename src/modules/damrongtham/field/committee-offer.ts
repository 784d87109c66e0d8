// Proposes a difficult matter to a committee. The petitioner's own text could identify them, so the committee receives
// only the topic, the subdistrict and an officer's summary of the facts.

import {
  type ActorAccessListLoader,
  type ActorLinks,
  canSome,
  type DefineAbilities,
  hasRole,
  type Listener,
  rowById,
} from '#core'
import {pluckIds} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import type {AgendaProposalKind} from '#services/agenda-offers'
import {formatDay} from '#thai'
import {listMatterParties, listMattersWithAccessBars} from '../concern/concern.store.ts'
import {formatMatterLocation} from '../matter/matter.page.ts'
import {matterNumber, matterSubject} from '../matter/matter.ts'
import {findPetitionerMentions} from '../petitioner/naming.ts'
import {listJoinedPetitioners} from '../petitioner/petitioner.store.ts'
import {
  listHandedOverAgendaItems,
  listMattersForCommittee,
  listTransferredMattersAwaitingAgenda,
} from './committee-offer.store.ts'
import {makeMatterAgendaItemsConfidential, withdrawMatterFromCommittees} from './committee-withdrawal.ts'

declare module '#core' {
  interface ActorLinkedRecordIds {
    'damrongtham.items-handed-over': string[]
  }
}

export const matterAgendaProposalKind: AgendaProposalKind = {
  label: 'matter.many',
  may: (ability) => canSome(ability, 'edit', matterSubject),
  async offers({db}, ability, which) {
    const rows = await listMattersForCommittee(db, ability, which)
    const barred = await listMattersWithAccessBars(db, pluckIds(rows), [])
    return rows.map((matter) => ({
      id: matter.id,
      unitId: matter.unitId,
      title: `เรื่องร้องทุกข์ของศูนย์ดำรงธรรม ที่ ${matterNumber(matter)}`,
      background: [
        `รับเรื่องเมื่อวันที่ ${formatDay(matter.receivedOn, 'th', 'long')}`,
        matter.topic && `ประเภท${matter.topic}`,
        formatMatterLocation({...matter, spot: null}),
      ]
        .filter(Boolean)
        .join(' '),
      proposal: 'ตรวจสอบข้อเท็จจริงและกำหนดแนวทางแก้ไข',
      secret: barred.some(({id}) => id === matter.id),
    }))
  },
  concerned: listMatterParties,
  // The main matter is processed on behalf of a joined one.
  isAbandoned: async (db, id) => (await rowById(db, 'matter', id))?.state === 'joined',
  // The people concerned by a joined matter count too.
  concernedDependsOn: [matterSubject],
  note: {
    help: 'siteVisit.committee.help',
    async problem({db, keys}, id, note) {
      const petitioners = await listJoinedPetitioners(db, keys, {id, joinedToId: null})
      // Ignore the petitioner's consent to be named (`mayShare`). It covers only the agency that handles the petition,
      // so a note to a committee must never name the petitioner.
      return findPetitionerMentions(
        note,
        petitioners.map((each) => ({...each, mayShare: 0})),
      ).length > 0
        ? 'siteVisit.committee.named'
        : null
    },
  },
  hearsMinutes: true,
}

const hiddenItemsKey = 'damrongtham.items-handed-over'

/**
 * Lists the agenda items to hide from committee members and secretaries because their matter was handed over to HR. An
 * item under discussion stays visible until it is closed, so that the meeting can continue.
 */
export const loadHiddenAgendaItemIds: ActorAccessListLoader = async (db, actor): Promise<ActorLinks> => {
  if (!hasRole(actor, 'committee-member', 'committee-secretary')) return {}
  return {
    [hiddenItemsKey]: (await listHandedOverAgendaItems(db)).filter(({state}) => state !== 'open').map(({id}) => id),
  }
}

export const forbidHandedOverAgendaItems: DefineAbilities = ({forbid, tied}) => {
  const items = tied(hiddenItemsKey)
  if (items.length === 0) return
  forbid(['read', 'edit', 'hear'], 'AgendaItem', {id: {$in: items}})
  forbid(['read', 'edit'], 'Resolution', {itemId: {$in: items}})
}

/**
 * Withdraws matters that were handed over to HR from pending proposals and agendas, including items carried over to a
 * later meeting.
 */
export const agendaRemovalOnHandoverListener: Listener = {
  hears: [matterSubject, 'AgendaItem'],
  async listen(tx, events) {
    if (events.every(({type}) => type === 'damrongtham.matter.received')) return
    const all = await listHandedOverAgendaItems(tx.db)
    const changedIds = new Set(events.map(({subjectId}) => subjectId))
    if (all.some(({id, matterId}) => changedIds.has(id) || changedIds.has(matterId))) await invalidateAllAbilities(tx)
    const items = all.filter(({state}) => state === 'waiting')
    const ids = [...items, ...(await listTransferredMattersAwaitingAgenda(tx.db))].map(({matterId}) => matterId)
    for (const id of new Set(ids)) await withdrawMatterFromCommittees(tx, id)
    for (const {matterId, secrecy} of all) if (secrecy === 'open') await makeMatterAgendaItemsConfidential(tx, matterId)
    await tx.flush()
  },
}
