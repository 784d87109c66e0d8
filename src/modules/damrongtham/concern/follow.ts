// Keeps bars in force while matters are joined, parted and put before committees, and finds them for stored matters.
import {inWork, letOthersIn, type Recorded, type Work} from '#core'
import {renewAbilities} from '#services/accounts'
import {hashOf, withdrawPaper} from '#services/approvals'
import type {JobRunner} from '#services/jobs'
import {closeAtCommittees} from '../field/taking-back.ts'
import {proposedLetter} from '../link/letter.paper.ts'
import {links, linksOf} from '../link/link.store.ts'
import {linkSubject} from '../link/link.ts'
import {awaitedPaper, signingOf} from '../link/signer.ts'
import {matters} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import {addBars, barMentioned} from './concern.actions.ts'
import {additionsTo, barredAmong, barsOf, concernedBy, holdersOn, unaskedAfter} from './concern.store.ts'
import {mentionedIn} from './mention.ts'

const atOnce = 500

export async function followBars(work: Work, events: readonly Recorded[]): Promise<void> {
  let isRenewed = events.some(({type}) => type === 'damrongtham.matter.parted')
  for (let from = 0; from < events.length; from += atOnce) {
    const some = events.slice(from, from + atOnce)
    const idsOf = (wanted: string) => some.flatMap(({subject, subjectId}) => (subject === wanted ? subjectId : []))
    const found = await barredAmong(work.db, idsOf(matterSubject), idsOf('AgendaItem'))
    for (const leadId of new Set(found.map(({id, joinedToId}) => joinedToId ?? id))) {
      // what was written in the leading matter stays there when the other is parted from it
      await addBars(work, await matters.locked(work, leadId, null), await barsOf(work.db, leadId))
      await returnOutdated(work, leadId)
      await closeAtCommittees(work, leadId, await concernedBy(work.db, leadId))
      isRenewed = true
    }
  }
  for (const {type, subjectId} of events)
    if (type === 'damrongtham.matter.bar-lifted') await returnOutdated(work, subjectId)
  if (isRenewed) await renewAbilities(work)
  await work.flush()
}

/** A letter that awaits its signature comes back to the centre when its signer, addressee or wording no longer fits. */
async function returnOutdated(work: Work, matterId: string): Promise<void> {
  for (const link of await linksOf(work.db, matterId)) {
    const paper = link.state === 'proposed' && (await awaitedPaper(work.db, link.id))
    if (!paper) continue
    const {office, concernsHeadOf} = await signingOf(work.db, matterId, work.today)
    const drawn = await proposedLetter.draw(work.db, link.id)
    if (office === paper.office && !concernsHeadOf(link.agencyId) && drawn && hashOf(drawn) === paper.contentHash)
      continue
    await withdrawPaper(work, linkSubject, link.id)
    await links.change(work, link, {state: 'returned'}, 'returned')
  }
}

/** Runs once after the upgrade: nobody was asked whom the earlier matters concern. */
export const barStored: JobRunner = async (deps, {caller, signal}) => {
  const holders = await holdersOn(deps.db, deps.clock.today())
  for (let rows = await unaskedAfter(deps.db, ''); rows.length > 0; ) {
    const ids = rows.map(({id}) => id)
    const added = Map.groupBy(await additionsTo(deps.db, ids), ({matterId}) => matterId)
    for (const {id, title, what} of rows) {
      if (signal.aborted) return null
      const text = [title, what, ...(added.get(id) ?? []).map(({words}) => words)].join('\n')
      if (mentionedIn(text, holders).length > 0)
        await inWork(deps, caller, async (work) => barMentioned(work, await matters.locked(work, id, null), text))
    }
    await letOthersIn()
    rows = await unaskedAfter(deps.db, ids.at(-1) ?? '')
  }
  return {}
}
