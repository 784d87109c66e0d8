// Proposes a difficult matter to a committee. The petitioner's own text could identify them, so the committee receives
// only the topic, the subdistrict and an officer's summary of the facts.

import {canSome, type DefineAbilities, hasRole, type Listener, type Ties, type TiesOf} from '#core'
import {idsOf} from '#lib'
import {renewAbilities} from '#services/accounts'
import type {OfferKind} from '#services/agenda-offers'
import {formatDay} from '#thai'
import {barredAmong, concernedBy} from '../concern/concern.store.ts'
import {placeOf} from '../matter/matter.page.ts'
import {matterNumber, matterSubject} from '../matter/matter.ts'
import {mentionsIn} from '../petitioner/naming.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {itemsHandedOver, mattersToOffer, offersHandedOver} from './hard-case.store.ts'
import {closeAtCommittees, takeFromCommittees} from './taking-back.ts'

declare module '#core' {
  interface TieLists {
    'damrongtham.items-handed-over': string[]
  }
}

export const offeredMatters: OfferKind = {
  label: 'matter.many',
  may: (ability) => canSome(ability, 'edit', matterSubject),
  async offers({db}, ability, which) {
    const rows = await mattersToOffer(db, ability, which)
    const barred = await barredAmong(db, idsOf(rows), [])
    return rows.map((matter) => ({
      id: matter.id,
      unitId: matter.unitId,
      title: `เรื่องร้องทุกข์ของศูนย์ดำรงธรรม ที่ ${matterNumber(matter)}`,
      background: [
        `รับเรื่องเมื่อวันที่ ${formatDay(matter.receivedOn, 'th', 'long')}`,
        matter.topic && `ประเภท${matter.topic}`,
        placeOf({...matter, spot: null}),
      ]
        .filter(Boolean)
        .join(' '),
      proposal: 'ตรวจสอบข้อเท็จจริงและกำหนดแนวทางแก้ไข',
      secret: barred.some(({id}) => id === matter.id),
    }))
  },
  concerned: concernedBy,
  note: {
    help: 'siteVisit.committee.help',
    async problem({db, keys}, id, note) {
      const petitioners = await petitionersWith(db, keys, {id, joinedToId: null})
      // The petitioner's consent to be named applies to the agency, not to a committee.
      return mentionsIn(
        note,
        petitioners.map((each) => ({...each, mayShare: 0})),
      ).length > 0
        ? 'siteVisit.committee.named'
        : null
    },
  },
  hearsMinutes: true,
}

const hidden = 'damrongtham.items-handed-over'

/**
 * Lists the agenda items to hide from committee members and secretaries because their matter was handed over to HR. An
 * item under discussion stays visible until it is closed, so that the meeting can continue.
 */
export const handedOverTies: TiesOf = async (db, actor): Promise<Ties> => {
  if (!hasRole(actor, 'committee-member', 'committee-secretary')) return {}
  return {[hidden]: (await itemsHandedOver(db)).filter(({state}) => state !== 'open').map(({id}) => id)}
}

export const handedOverAbilities: DefineAbilities = ({forbid, tied}) => {
  const items = tied(hidden)
  if (items.length === 0) return
  forbid(['read', 'edit', 'hear'], 'AgendaItem', {id: {$in: items}})
  forbid(['read', 'edit'], 'Resolution', {itemId: {$in: items}})
}

/**
 * Withdraws matters that were handed over to HR from pending proposals and agendas, including items carried over to a
 * later meeting.
 */
export const takeBackHandedOver: Listener = {
  hears: [matterSubject, 'AgendaItem'],
  async listen(tx, events) {
    if (events.every(({type}) => type === 'damrongtham.matter.received')) return
    const all = await itemsHandedOver(tx.db)
    const heard = new Set(events.map(({subjectId}) => subjectId))
    if (all.some(({id, matterId}) => heard.has(id) || heard.has(matterId))) await renewAbilities(tx)
    const items = all.filter(({state}) => state === 'waiting')
    const ids = [...items, ...(await offersHandedOver(tx.db))].map(({matterId}) => matterId)
    for (const id of new Set(ids)) await takeFromCommittees(tx, id)
    for (const {matterId, secrecy} of all) if (secrecy === 'open') await closeAtCommittees(tx, matterId)
    await tx.flush()
  },
}
