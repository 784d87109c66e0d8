// How a dispute ends: by an agreement, or before the provincial sub-committee.

import type {Deps, Tx} from '#core'
import {archiveIssuedDocument} from '#services/documents'
import {optionalSignerField} from '#services/signatures'
import type {Day} from '#thai'
import {field} from '#web'
import {
  boundedActionDateField,
  counterLetterNumberField,
  longTextField,
  secondLetterNumberField,
} from '../counter/step.ts'
import {withdrawMatterFromCommittees} from '../field/committee-withdrawal.ts'
import {addMatterNote} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {listDisputeDateProblems} from './consumer.invariants.ts'
import {disputeTemplates} from './consumer.papers.ts'
import {disputes} from './consumer.store.ts'
import {type DisputeCase, disputeSubject, isReferralRequiredAfterClosing, nextDisputeStep} from './consumer.ts'
import {canHoldMediation} from './mediation.steps.ts'
import {defineDisputeStep, findCentreNextDisputeStep, requireDispute} from './sheet.steps.ts'

export const disputeClosingNoteTexts = {
  agreement: 'คู่กรณีตกลงกันได้ และได้จัดทำบันทึกข้อตกลงแล้ว',
  outcome: 'คณะอนุกรรมการคุ้มครองผู้บริโภคประจำจังหวัดพิจารณาแล้ว',
}

/**
 * Ends the centre's work on a dispute with a note. The matter then waits for the petitioner to be notified, and to be
 * closed.
 */
async function finish(tx: Tx, deps: Deps, {matter}: DisputeCase, text: string, onDay: Day): Promise<void> {
  if (matter.state !== 'ours') return
  await addMatterNote(tx, deps, matter, {kind: 'note', words: text, onDay})
  await matters.change(tx, matter, {state: 'checked'})
}

const isAgreed = ({matter, dispute}: DisputeCase) =>
  matter.state === 'checked' && !!dispute?.settledOn && !dispute.unsettledKnownOn

function isUnderNegotiation(it: DisputeCase): boolean {
  const step = findCentreNextDisputeStep(it)
  return step !== null && step !== 'sheet' && step !== 'referral' && step !== 'outcome'
}

/**
 * The step that records the parties' agreement. Until the matter is closed, repeating the step issues a corrected
 * version.
 */
export const disputeSettlementStep = defineDisputeStep({
  offered(it) {
    if (findCentreNextDisputeStep(it) === 'agreement') return 'next'
    return (isAgreed(it) || (isUnderNegotiation(it) && findCentreNextDisputeStep(it) !== 'record')) && 'also'
  },
  fields: (it) => ({
    settledOn: boundedActionDateField(null, it.today),
    terms: field.textarea(8000, {rows: 6, help: true}),
  }),
  values: ({dispute}) => dispute,
  suggest: ({dispute, meetings, today}) => ({
    settledOn: dispute?.settledOn ?? meetings.findLast(({result}) => result === 'agreed')?.heldOn ?? today,
  }),
  check: (input, it) => listDisputeDateProblems(input, it),
  async take(tx, deps, it, input) {
    await disputes.change(tx, requireDispute(it), input, 'settled')
    await archiveIssuedDocument(tx, deps, disputeTemplates.agreement, it.matter.id, {on: input.settledOn})
    await finish(tx, deps, it, disputeClosingNoteTexts.agreement, input.settledOn)
  },
})

const unsettledReasons = ({dispute}: DisputeCase) =>
  dispute?.settledOn ? ['broken'] : ['failed', 'unwilling', 'unreached', 'expired']

export const disputeNotSettledStep = defineDisputeStep({
  offered(it) {
    if (findCentreNextDisputeStep(it) === 'invitation' && !canHoldMediation(it)) return 'next'
    return (isUnderNegotiation(it) || isAgreed(it)) && 'also'
  },
  fields: (it) => ({
    unsettledWhy: field.radios(unsettledReasons(it), 'consumer.unsettledWhy'),
    unsettledKnownOn: boundedActionDateField(null, it.today),
  }),
  values: ({today}) => ({unsettledKnownOn: today}),
  check: (input, it) => listDisputeDateProblems(input, it),
  async take(tx, _deps, it, input) {
    const dispute = requireDispute(it)
    await disputes.change(tx, dispute, input, 'unsettled')
    if (it.matter.state === 'checked') await matters.change(tx, it.matter, {state: 'ours'})
  },
})

const pendingStep = (it: DisputeCase) =>
  it.matter.state === 'closed'
    ? isReferralRequiredAfterClosing(it.matter) && nextDisputeStep(it)
    : findCentreNextDisputeStep(it)

export const subcommitteeReferralStep = defineDisputeStep({
  offered: (it) => (pendingStep(it) === 'referral' ? 'next' : pendingStep(it) === 'outcome' && 'also'),
  fields: ({today}) => ({
    opinion: longTextField({help: true}),
    referredOn: boundedActionDateField(null, today),
    letter: counterLetterNumberField,
    secondLetter: secondLetterNumberField,
    signer: optionalSignerField,
  }),
  letter: {template: disputeTemplates.referral.name, day: 'referredOn'},
  values: ({dispute, today}) => ({
    opinion: dispute?.opinion,
    referredOn: dispute?.referredOn ?? today,
    letter: dispute?.letter,
    secondLetter: dispute?.secondLetter,
  }),
  check: (input, it) => listDisputeDateProblems(input, it),
  async take(tx, deps, it, {signer, ...input}) {
    const dispute = requireDispute(it)
    await disputes.change(tx, dispute, input, 'referred')
    await archiveIssuedDocument(tx, deps, disputeTemplates.referral, dispute.id, {
      on: input.referredOn,
      signerId: signer,
    })
  },
})

export const subcommitteeDecisionStep = defineDisputeStep({
  offered: (it) => pendingStep(it) === 'outcome' && (it.matter.state === 'ours' ? 'next' : 'also'),
  fields: ({today}) => ({
    decidedOn: boundedActionDateField(null, today),
    decision: longTextField({}),
  }),
  values: ({today}) => ({decidedOn: today}),
  check: (input, it) => listDisputeDateProblems(input, it),
  async take(tx, deps, it, input) {
    const dispute = requireDispute(it)
    await disputes.change(tx, dispute, input, 'decided')
    await withdrawMatterFromCommittees(tx, dispute.id, [disputeSubject])
    await finish(tx, deps, it, disputeClosingNoteTexts.outcome, input.decidedOn)
  },
})
