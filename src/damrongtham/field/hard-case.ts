// A hard matter before a committee. The petitioner's own words may tell who he is, so the committee is given the kind
// of matter and its subdistrict, and the facts as an officer sums them up.

import {canSome, type DefineAbilities} from '../../platform/access/ability.ts'
import {hasRole} from '../../platform/access/actor.ts'
import {renewAbilities} from '../../platform/identity/renew-abilities.ts'
import type {OfferKind, TiesOf} from '../../platform/slice.ts'
import {formatDay} from '../../platform/thai/buddhist-date.ts'
import {bareName} from '../../platform/thai/same-name.ts'
import {searchText} from '../../platform/thai/search-key.ts'
import type {Listener} from '../../platform/work.ts'
import {barredAmong, concernedBy} from '../concern/concern.store.ts'
import {placeOf} from '../matter/matter.page.ts'
import {petitionerOf} from '../matter/matter.store.ts'
import {matterNumber, matterSubject} from '../matter/matter.ts'
import {type Identity, identityOf} from '../matter/petitioner.ts'
import {itemsHandedOver, mattersToOffer, offersHandedOver} from './hard-case.store.ts'
import {takeFromCommittees} from './taking-back.ts'

const plain = (text: string) => searchText(text).replace(/[-.()]/g, '')

/** Thai has no spaces, so a first name alone counts only after a title or `คุณ`: many are everyday words. */
export function names(text: string, {name, phone, email}: Identity): boolean {
  const whole = bareName(name ?? '')
  const [first] = whole.split(' ')
  const called = first ? ['นาย', 'นาง', 'นางสาว', 'น.ส.', 'คุณ'].map((title) => title + first) : []
  const phones = plain(phone ?? '').match(/\d{9,10}/g) ?? []
  const signs = [whole, email ?? '', ...called, ...phones].map(plain).filter((sign) => sign.length > 4)
  return signs.some((sign) => plain(text).includes(sign))
}

export const offeredMatters: OfferKind = {
  label: 'matter.many',
  may: (ability) => canSome(ability, 'keep', matterSubject),
  async offers({db}, ability, which) {
    const rows = await mattersToOffer(db, ability, which)
    const barred = await barredAmong(
      db,
      rows.map(({id}) => id),
      [],
    )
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
      const identity = identityOf(keys, await petitionerOf(db, id))
      return identity && names(note, identity) ? 'siteVisit.committee.named' : null
    },
  },
  hearsMinutes: true,
}

const hidden = 'damrongtham.items-handed-over'

/** An item that is being discussed at that moment stays until it is closed, so that its meeting can go on. */
export const handedOverTies: TiesOf = async (db, actor): Promise<Record<string, string[]>> => {
  if (!hasRole(actor, 'committee-member', 'committee-secretary')) return {}
  return {[hidden]: (await itemsHandedOver(db)).filter(({state}) => state !== 'open').map(({id}) => id)}
}

export const handedOverAbilities: DefineAbilities = ({forbid, tied}) => {
  const items = tied(hidden)
  if (items.length === 0) return
  forbid(['read', 'keep', 'hear'], 'AgendaItem', {id: {$in: items}})
  forbid(['read', 'keep'], 'Resolution', {itemId: {$in: items}})
}

/** Takes what was handed over to HR from the secretary and off agendas, also when it is carried over to a later one. */
export const takeBackHandedOver: Listener = {
  hears: [matterSubject, 'AgendaItem'],
  async listen(work, events) {
    if (events.every(({type}) => type === 'damrongtham.matter.received')) return
    const all = await itemsHandedOver(work.db)
    const heard = new Set(events.map(({subjectId}) => subjectId))
    if (all.some(({id, matterId}) => heard.has(id) || heard.has(matterId))) await renewAbilities(work)
    const items = all.filter(({state}) => state === 'waiting')
    const ids = [...items, ...(await offersHandedOver(work.db))].map(({matterId}) => matterId)
    for (const id of new Set(ids)) await takeFromCommittees(work, id)
    await work.flush()
  },
}
