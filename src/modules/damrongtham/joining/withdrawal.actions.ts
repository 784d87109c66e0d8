// A petitioner withdraws his own matter. What others brought goes on, led by the earliest of them.

import type {Work} from '#core'
import type {Keys} from '#lib'
import {addBars} from '../concern/concern.actions.ts'
import {barsOf} from '../concern/concern.store.ts'
import {restand} from '../link/held.ts'
import {links, linksOf} from '../link/link.store.ts'
import {isDraft} from '../link/link.ts'
import {matters} from '../matter/matter.store.ts'
import {isSamePerson} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {petitionersWith} from '../petitioner/petitioner.store.ts'
import {lapseResultsOf} from '../telling/telling.actions.ts'

/** Of a locked matter that is being withdrawn. Further letters of the same person stay with it. */
export async function passLeadOn(work: Work, keys: Keys, matter: MatterTable): Promise<void> {
  const all = await petitionersWith(work.db, keys, matter)
  const own = all.find(({matterId}) => matterId === matter.id)
  const [heirId, ...otherIds] = all.flatMap((each) =>
    each === own || (own && isSamePerson(own, each)) ? [] : each.matterId,
  )
  if (heirId === undefined) return
  const heir = await matters.locked(work, heirId, null)
  // the heir gets the letters and the tellings, so he is closed to the same people
  await addBars(work, heir, await barsOf(work.db, matter.id))
  const state = matter.state === 'new' ? 'new' : 'ours'
  const sorting = {topic: heir.topic ?? matter.topic, urgent: Math.max(heir.urgent, matter.urgent)}
  await matters.change(work, heir, {state, joinedToId: null, ...sorting}, 'took-lead')
  for (const id of otherIds)
    await matters.change(work, await matters.locked(work, id, null), {joinedToId: heirId}, 'joined')
  if (matter.state === 'closed') await lapseResultsOf(work, heirId)
  for (const link of await linksOf(work.db, matter.id)) {
    const isOthers = [heirId, ...otherIds].includes(link.originId)
    // a letter in his words that is not signed yet ends with his matter; one that went out works on without his name
    if (link.past === 1 || (!isOthers && isDraft(link))) continue
    const origin = isOthers ? {} : {originId: heirId, informant: 'blank' as const}
    await links.change(work, link, {matterId: heirId, ...origin}, 'followed')
  }
  if (state === 'ours') await restand(work, heirId)
}
