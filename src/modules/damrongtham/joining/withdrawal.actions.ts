// A petitioner withdraws his own matter. What others brought goes on, led by the earliest of them.

import type {Tx} from '#core'
import type {Keys} from '#lib'
import {addBars} from '../concern/concern.actions.ts'
import {barsOf} from '../concern/concern.store.ts'
import {links, linksOf} from '../link/link.store.ts'
import {isDraft} from '../link/link.ts'
import {restand} from '../link/lock.ts'
import {matters} from '../matter/matter.store.ts'
import {isSamePerson} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {lapseResultsOf} from '../telling/telling.actions.ts'

/** Of a locked matter that is being withdrawn. Further letters of the same person stay with it. */
export async function passLeadOn(tx: Tx, keys: Keys, matter: MatterTable): Promise<void> {
  const all = await petitionersWith(tx.db, keys, matter)
  const own = all.find(({matterId}) => matterId === matter.id)
  const [heirId, ...otherIds] = all.flatMap((each) =>
    each === own || (own && isSamePerson(own, each)) ? [] : each.matterId,
  )
  if (heirId === undefined) return
  const heir = await matters.locked(tx, heirId, null)
  // the heir gets the letters and the tellings, so he is closed to the same people
  await addBars(tx, heir, await barsOf(tx.db, matter.id))
  const state = matter.state === 'new' ? 'new' : 'ours'
  const sorting = {topic: heir.topic ?? matter.topic, urgent: Math.max(heir.urgent, matter.urgent)}
  await matters.change(tx, heir, {state, joinedToId: null, ...sorting}, 'took-lead')
  for (const id of otherIds)
    await matters.change(tx, await matters.locked(tx, id, null), {joinedToId: heirId}, 'joined')
  if (matter.state === 'closed') await lapseResultsOf(tx, heirId)
  for (const link of await linksOf(tx.db, matter.id)) {
    const isOthers = [heirId, ...otherIds].includes(link.originId)
    // a letter in his words that is not signed yet ends with his matter; one that went out works on without his name
    if (link.past === 1 || (!isOthers && isDraft(link))) continue
    const origin = isOthers ? {} : {originId: heirId, informant: 'blank' as const}
    await links.change(tx, link, {matterId: heirId, ...origin}, 'followed')
  }
  if (state === 'ours') await restand(tx, heirId)
}
