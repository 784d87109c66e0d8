// Earlier versions left papers plain when an item became secret, and behind when it was carried over.

import {transact} from '#core'
import type {JobRunner} from '#services/jobs'
import {followSecretOrders} from '../offer/secret-order.ts'
import {recordAgendaChange} from './agenda-item.actions.ts'
import {items} from './agenda-item.store.ts'
import {carryAttachments, sealAttachments} from './follow-papers.ts'
import {carriedAhead, secretItemIds} from './papers.store.ts'

export const upgradeAttachments: JobRunner = async (deps, {caller, signal}) => {
  await transact(deps, caller, (tx) => followSecretOrders(tx, null))
  for (const {id} of await secretItemIds(deps.db)) {
    if (signal.aborted) return null
    await transact(deps, caller, async (tx) => sealAttachments(tx, deps.keys, await items.locked(tx, id, null)))
  }
  for (const {id} of await carriedAhead(deps.db)) {
    if (signal.aborted) return null
    await transact(deps, caller, async (tx) => {
      const item = await items.locked(tx, id, null)
      if ((await carryAttachments(tx, deps.keys, item)) && item.toldOn !== null)
        await recordAgendaChange(tx, item, {kind: 'papers', titleBefore: item.title, titleAfter: item.title})
    })
  }
  return {}
}
