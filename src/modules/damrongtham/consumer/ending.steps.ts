// How a dispute ends: by an agreement, or before the provincial sub-committee.

import type {Deps, Tx} from '#core'
import {archiveIssued} from '#services/documents'
import type {Day} from '#thai'
import {field} from '#web'
import {dayWithin, letter, longText} from '../counter/step.ts'
import {takeFromCommittees} from '../field/taking-back.ts'
import {addNote} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {disputeTemplates} from './consumer.papers.ts'
import {disputes} from './consumer.store.ts'
import {awaited, type Case, disputeSubject, owesReferralAfterClosing} from './consumer.ts'
import {lastDay, mayMeet} from './mediation.steps.ts'
import {inHand, sheetOf, step} from './sheet.steps.ts'

export const endNotes = {
  agreement: 'คู่กรณีตกลงกันได้ และได้จัดทำบันทึกข้อตกลงแล้ว',
  outcome: 'คณะอนุกรรมการคุ้มครองผู้บริโภคประจำจังหวัดพิจารณาแล้ว',
}

/**
 * Ends the centre's work on a dispute with a note. The matter then waits for the petitioner to be notified, and to be
 * closed.
 */
async function finish(tx: Tx, deps: Deps, {matter}: Case, text: string, onDay: Day): Promise<void> {
  if (matter.state !== 'ours') return
  await addNote(tx, deps, matter, {kind: 'note', words: text, onDay})
  await matters.change(tx, matter, {state: 'checked'})
}

const isAgreed = ({matter, dispute}: Case) =>
  matter.state === 'checked' && !!dispute?.settledOn && !dispute.unsettledKnownOn

function isNegotiated(it: Case): boolean {
  const step = inHand(it)
  return step !== null && step !== 'sheet' && step !== 'referral' && step !== 'outcome'
}

/**
 * The step that records the parties' agreement. Until the matter is closed, repeating the step issues a corrected
 * version.
 */
export const agreement = step({
  offered(it) {
    if (inHand(it) === 'agreement') return 'next'
    return (isAgreed(it) || (isNegotiated(it) && inHand(it) !== 'record')) && 'also'
  },
  fields: (it) => ({settledOn: dayWithin(lastDay(it), it.today), terms: field.textarea(8000, {rows: 6, help: true})}),
  values: ({dispute}) => dispute,
  suggest: ({dispute, meetings, today}) => ({
    settledOn: dispute?.settledOn ?? meetings.findLast(({result}) => result === 'agreed')?.heldOn ?? today,
  }),
  async take(tx, deps, it, input) {
    await disputes.change(tx, sheetOf(it), input, 'settled')
    await archiveIssued(tx, deps, disputeTemplates.agreement, it.matter.id, {on: input.settledOn})
    await finish(tx, deps, it, endNotes.agreement, input.settledOn)
  },
})

const reasonsOf = ({dispute}: Case) =>
  dispute?.settledOn ? ['broken'] : ['failed', 'unwilling', 'unreached', 'expired']

export const unsettled = step({
  offered(it) {
    if (inHand(it) === 'invitation' && !mayMeet(it)) return 'next'
    return (isNegotiated(it) || isAgreed(it)) && 'also'
  },
  fields: (it) => ({
    unsettledWhy: field.radios(reasonsOf(it), 'consumer.unsettledWhy'),
    unsettledKnownOn: dayWithin(it.dispute?.settledOn ?? lastDay(it), it.today),
  }),
  values: ({today}) => ({unsettledKnownOn: today}),
  async take(tx, _deps, it, input) {
    const dispute = sheetOf(it)
    await disputes.change(tx, dispute, input, 'unsettled')
    if (it.matter.state === 'checked') await matters.change(tx, it.matter, {state: 'ours'})
  },
})

const stillOwed = (it: Case) =>
  it.matter.state === 'closed' ? owesReferralAfterClosing(it.matter) && awaited(it) : inHand(it)

export const referral = step({
  offered: (it) => (stillOwed(it) === 'referral' ? 'next' : stillOwed(it) === 'outcome' && 'also'),
  fields: ({dispute, today}) => ({
    opinion: longText({help: true}),
    referredOn: dayWithin(dispute?.unsettledKnownOn ?? null, today),
    letter,
  }),
  values: ({dispute, today}) => ({
    opinion: dispute?.opinion,
    referredOn: dispute?.referredOn ?? today,
    letter: dispute?.letter,
  }),
  async take(tx, deps, it, input) {
    const dispute = sheetOf(it)
    await disputes.change(tx, dispute, input, 'referred')
    await archiveIssued(tx, deps, disputeTemplates.referral, dispute.id, {on: input.referredOn})
  },
})

export const outcome = step({
  offered: (it) => stillOwed(it) === 'outcome' && (it.matter.state === 'ours' ? 'next' : 'also'),
  fields: ({dispute, today}) => ({decidedOn: dayWithin(dispute?.referredOn ?? null, today), decision: longText({})}),
  values: ({today}) => ({decidedOn: today}),
  async take(tx, deps, it, input) {
    const dispute = sheetOf(it)
    await disputes.change(tx, dispute, input, 'decided')
    await takeFromCommittees(tx, dispute.id, [disputeSubject])
    await finish(tx, deps, it, endNotes.outcome, input.decidedOn)
  },
})
