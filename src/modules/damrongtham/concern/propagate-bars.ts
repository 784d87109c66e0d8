// A bar denies one person access to a petition (matter). This file keeps bars in force when petitions are merged,
// separated or proposed to committees. It also adds the missing bars to existing petitions.
import {type RecordedEvent, type Tx, transact, yieldToEventLoop} from '#core'
import {invalidateAllAbilities} from '#services/accounts'
import {withdrawRequest} from '#services/approvals'
import type {JobRunner} from '#services/jobs'
import {makeMatterAgendaItemsConfidential} from '../field/committee-withdrawal.ts'
import {hasSecrecyChanged} from '../link/letter.proposal.ts'
import {listMatterReferrals, referralEntity} from '../link/link.store.ts'
import {referralSubject} from '../link/link.ts'
import {findPendingReferralApproval, resolveMatterSigner} from '../link/signer.ts'
import {matters} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import {barMentionedPeople, barPeopleFromMatter} from './concern.actions.ts'
import {
  listMatterAccessExclusions,
  listMatterRoleHolders,
  listMattersAwaitingInvolvementCheck,
  listMattersWithAccessBars,
  listPetitionerAddedNotes,
} from './concern.store.ts'
import {buildAccessBarsFromMentions} from './mention.ts'

const batchSize = 500

export async function propagateMatterAccessBars(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  let isRenewed = events.some(({type}) => type === 'damrongtham.matter.parted')
  for (let from = 0; from < events.length; from += batchSize) {
    const some = events.slice(from, from + batchSize)
    const idsOf = (wanted: string) => some.flatMap(({subject, subjectId}) => (subject === wanted ? subjectId : []))
    const found = await listMattersWithAccessBars(tx.db, idsOf(matterSubject), idsOf('AgendaItem'))
    for (const leadId of new Set(found.map(({id, joinedToId}) => joinedToId ?? id))) {
      // Copy the access bars to the main matter, into which the others were merged. Text written on the main matter
      // stays there if the matters are separated again, so the barred people must stay excluded from it.
      await barPeopleFromMatter(
        tx,
        await matters.locked(tx, leadId, null),
        await listMatterAccessExclusions(tx.db, leadId),
      )
      await returnOutdatedLetters(tx, leadId)
      await makeMatterAgendaItemsConfidential(tx, leadId)
      isRenewed = true
    }
  }
  for (const {type, subjectId} of events)
    if (type === 'damrongtham.matter.bar-lifted') await returnOutdatedLetters(tx, subjectId)
  if (isRenewed) await invalidateAllAbilities(tx)
  await tx.flush()
}

/**
 * Sends a letter that awaits signature back to the centre's staff, if a change in who is barred from the matter means
 * that the letter needs a different signer, addressee or wording.
 */
async function returnOutdatedLetters(tx: Tx, matterId: string): Promise<void> {
  for (const link of await listMatterReferrals(tx.db, matterId)) {
    const approvalRequest = link.state === 'proposed' && (await findPendingReferralApproval(tx.db, link.id))
    if (!approvalRequest) continue
    const {office, concernsHeadOf} = await resolveMatterSigner(tx.db, matterId, tx.today)
    if (
      office === approvalRequest.office &&
      !concernsHeadOf(link.agencyId) &&
      !(await hasSecrecyChanged(tx.db, link, approvalRequest.id))
    )
      continue
    await withdrawRequest(tx, referralSubject, link.id)
    await referralEntity.change(tx, link, {state: 'returned'}, 'returned')
  }
}

/**
 * A one-off upgrade job that denies users access to existing petitions (matters) whose text mentions them. When those
 * petitions were entered, the form did not yet ask whom they concern.
 */
export const backfillMatterAccessBars: JobRunner = async (deps, {caller, signal}) => {
  const holders = await listMatterRoleHolders(deps.db, deps.clock.today())
  for (let rows = await listMattersAwaitingInvolvementCheck(deps.db, ''); rows.length > 0;) {
    const ids = rows.map(({id}) => id)
    const added = Map.groupBy(await listPetitionerAddedNotes(deps.db, ids), ({matterId}) => matterId)
    for (const {id, title, what} of rows) {
      if (signal.aborted) return null
      const text = [title, what, ...(added.get(id) ?? []).map(({words: text}) => text)].join('\n')
      if (buildAccessBarsFromMentions(text, holders).length > 0)
        await transact(deps, caller, async (tx) => barMentionedPeople(tx, await matters.locked(tx, id, null), text))
    }
    await yieldToEventLoop()
    rows = await listMattersAwaitingInvolvementCheck(deps.db, ids.at(-1) ?? '')
  }
  return {}
}
