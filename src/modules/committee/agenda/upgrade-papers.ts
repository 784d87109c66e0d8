// Earlier versions left papers plain when an item became secret, and behind when it was carried over.

import {inWork} from '#core'
import type {JobRunner} from '#services/jobs'
import {followSecretOrders} from '../offer/secret-order.ts'
import {tellChange} from './agenda-item.actions.ts'
import {items} from './agenda-item.store.ts'
import {carryPapers, sealPapers} from './follow-papers.ts'
import {carriedAhead, secretItemIds} from './papers.store.ts'

export const upgradePapers: JobRunner = async (deps, {caller, signal}) => {
  await inWork(deps, caller, (work) => followSecretOrders(work, null))
  for (const {id} of await secretItemIds(deps.db)) {
    if (signal.aborted) return null
    await inWork(deps, caller, async (work) => sealPapers(work, deps.keys, await items.locked(work, id, null)))
  }
  for (const {id} of await carriedAhead(deps.db)) {
    if (signal.aborted) return null
    await inWork(deps, caller, async (work) => {
      const item = await items.locked(work, id, null)
      if ((await carryPapers(work, deps.keys, item)) && item.toldOn !== null)
        await tellChange(work, item, {kind: 'papers', titleBefore: item.title, titleAfter: item.title})
    })
  }
  return {}
}
