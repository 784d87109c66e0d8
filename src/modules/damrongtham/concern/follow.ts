// Keeps bars in force when matters are merged, separated or proposed to committees, and backfills bars for existing
// matters.
import {type Recorded, type Tx, transact, yieldToEventLoop} from '#core'
import {renewAbilities} from '#services/accounts'
import {drawRequest, hashOf, namesOf, withdrawRequest} from '#services/approvals'
import type {JobRunner} from '#services/jobs'
import {closeAtCommittees} from '../field/taking-back.ts'
import {proposedLetter} from '../link/letter.paper.ts'
import {links, linksOf} from '../link/link.store.ts'
import {linkSubject} from '../link/link.ts'
import {pendingApproval, signingOf} from '../link/signer.ts'
import {matters} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import {addBars, barMentioned} from './concern.actions.ts'
import {additionsTo, barredAmong, barsOf, concernedBy, holdersOn, unaskedAfter} from './concern.store.ts'
import {mentionedIn} from './mention.ts'

const atOnce = 500

export async function followBars(tx: Tx, events: readonly Recorded[]): Promise<void> {
  let isRenewed = events.some(({type}) => type === 'damrongtham.matter.parted')
  for (let from = 0; from < events.length; from += atOnce) {
    const some = events.slice(from, from + atOnce)
    const idsOf = (wanted: string) => some.flatMap(({subject, subjectId}) => (subject === wanted ? subjectId : []))
    const found = await barredAmong(tx.db, idsOf(matterSubject), idsOf('AgendaItem'))
    for (const leadId of new Set(found.map(({id, joinedToId}) => joinedToId ?? id))) {
      // The bars are copied to the leading matter, because what was written there remains after the other matter is
      // separated.
      await addBars(tx, await matters.locked(tx, leadId, null), await barsOf(tx.db, leadId))
      await returnOutdated(tx, leadId)
      await closeAtCommittees(tx, leadId, await concernedBy(tx.db, leadId))
      isRenewed = true
    }
  }
  for (const {type, subjectId} of events)
    if (type === 'damrongtham.matter.bar-lifted') await returnOutdated(tx, subjectId)
  if (isRenewed) await renewAbilities(tx)
  await tx.flush()
}

/**
 * Returns a letter that awaits signature to the centre, if the bars have made its signer, addressee or wording
 * outdated.
 */
async function returnOutdated(tx: Tx, matterId: string): Promise<void> {
  for (const link of await linksOf(tx.db, matterId)) {
    const approvalRequest = link.state === 'proposed' && (await pendingApproval(tx.db, link.id))
    if (!approvalRequest) continue
    const {office, concernsHeadOf} = await signingOf(tx.db, matterId, tx.today)
    const asProposed = {names: namesOf(approvalRequest) ?? {}, requestId: approvalRequest.id}
    const drawn = await drawRequest(tx.db, proposedLetter, link.id, asProposed)
    if (
      office === approvalRequest.office &&
      !concernsHeadOf(link.agencyId) &&
      drawn &&
      hashOf(drawn) === approvalRequest.contentHash
    )
      continue
    await withdrawRequest(tx, linkSubject, link.id)
    await links.change(tx, link, {state: 'returned'}, 'returned')
  }
}

/**
 * A one-off job after the upgrade, which bars the people mentioned in existing matters. No one was asked whom those
 * matters concern.
 */
export const barStored: JobRunner = async (deps, {caller, signal}) => {
  const holders = await holdersOn(deps.db, deps.clock.today())
  for (let rows = await unaskedAfter(deps.db, ''); rows.length > 0; ) {
    const ids = rows.map(({id}) => id)
    const added = Map.groupBy(await additionsTo(deps.db, ids), ({matterId}) => matterId)
    for (const {id, title, what} of rows) {
      if (signal.aborted) return null
      const text = [title, what, ...(added.get(id) ?? []).map(({words: text}) => text)].join('\n')
      if (mentionedIn(text, holders).length > 0)
        await transact(deps, caller, async (tx) => barMentioned(tx, await matters.locked(tx, id, null), text))
    }
    await yieldToEventLoop()
    rows = await unaskedAfter(deps.db, ids.at(-1) ?? '')
  }
  return {}
}
