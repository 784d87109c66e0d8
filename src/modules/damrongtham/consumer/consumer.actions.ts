import {type Deps, hasChangedFields, type Reader, type Tx} from '#core'
import {conflict, notFound} from '#lib'
import {archiveIssuedDocument} from '#services/documents'
import {correctionReason, field, type Input, type RequestState} from '#web'
import {loadServiceCounterDeadlines} from '../counter/law.ts'
import {
  type CaseSteps,
  type CaseStepWithdrawalInput,
  type CompletedCaseStep,
  counterLetterNumberField,
  listCaseStepsToWithdraw,
  longTextField,
  requireOwnProperty,
  runCaseStep,
  secondLetterNumberField,
} from '../counter/step.ts'
import {withdrawMatterFromCommittees} from '../field/committee-withdrawal.ts'
import {refreshMatterState} from '../link/lock.ts'
import {lockEditableMatter, saveFormerTextAsNote} from '../matter/matter.actions.ts'
import {listMatterNotes, matterNotes, matters} from '../matter/matter.store.ts'
import {isMatterOpen} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {voidMatterResultNotifications} from '../notification/notification.actions.ts'
import {disputeTemplates} from './consumer.papers.ts'
import {disputes, findDispute, findMediationByRound, listMediations, mediations} from './consumer.store.ts'
import {consumerNotices, type DisputeCase, disputeSubject, nextDisputeStep} from './consumer.ts'
import {
  disputeClosingNoteTexts,
  disputeNotSettledStep,
  disputeSettlementStep,
  subcommitteeDecisionStep,
  subcommitteeReferralStep,
} from './ending.steps.ts'
import {mediationInvitationStep, mediationRecordStep, timeOfDaySchema} from './mediation.steps.ts'
import {complaintSheetStep, evidenceReceivedStep, evidenceRequestStep, requireDispute} from './sheet.steps.ts'
import type {DisputeTable, MediationTable} from './tables.ts'

export const disputeSteps: CaseSteps<DisputeCase> = {
  sheet: complaintSheetStep,
  evidence: evidenceRequestStep,
  'evidence-came': evidenceReceivedStep,
  invitation: mediationInvitationStep,
  record: mediationRecordStep,
  agreement: disputeSettlementStep,
  unsettled: disputeNotSettledStep,
  referral: subcommitteeReferralStep,
  outcome: subcommitteeDecisionStep,
}

export async function loadDisputeCase(deps: Deps, db: Reader, matter: MatterTable): Promise<DisputeCase> {
  const [dispute, meetings, law] = await Promise.all([
    findDispute(db, matter.id),
    listMediations(db, [matter.id]),
    loadServiceCounterDeadlines(deps, db),
  ])
  return {matter, dispute, meetings, law, today: deps.clock.today()}
}

/**
 * Carries out one step of a consumer dispute. It locks the matter, which also guards the dispute.
 * @throws Refusal not-found, forbidden, conflict, invalid
 */
export async function executeDisputeStep(
  tx: Tx,
  deps: Deps,
  matterId: string,
  name: string,
  body: RequestState['body'],
) {
  const it = await loadDisputeCase(deps, tx.db, await matters.lockForUpdate(tx, matterId, 'edit', null))
  await runCaseStep(
    tx,
    deps,
    requireOwnProperty(disputeSteps, name),
    {...it, today: tx.today},
    it.dispute?.version ?? 0,
    body,
  )
}

const day = field.asRemovableField(field.actDay())
const text = field.asRemovableField(longTextField({}))

/** The fields that correct a dispute. The form omits the fields of steps that were not taken. */
export const disputeCorrectionFields = {
  noticesToldOn: field.actDay({optional: true, help: true}),
  evidenceAskedOn: day,
  evidenceWanted: text,
  evidenceLetter: field.text(120, {optional: true}),
  settledOn: day,
  terms: field.asRemovableField(field.textarea(8000, {rows: 6})),
  unsettledKnownOn: day,
  referredOn: day,
  opinion: text,
  letter: counterLetterNumberField,
  secondLetter: secondLetterNumberField,
  decidedOn: day,
  decision: text,
  reason: correctionReason,
}
type DisputeCorrection = Input<typeof disputeCorrectionFields>

export const mediationCorrectionFields = {
  plannedOn: field.plannedDay(),
  beginsAt: field.custom({kind: 'text', max: 20, width: 'short', help: true}, timeOfDaySchema),
  venue: field.text(240),
  letter: counterLetterNumberField,
  secondLetter: secondLetterNumberField,
  heldOn: field.actDay(),
  present: longTextField({help: true}),
  offer: longTextField({optional: true, help: true}),
  mayRecord: field.checkbox(),
  result: field.radios(['agreed', 'again', 'failed'], 'consumer.result'),
  reason: correctionReason,
}
type MeetingCorrection = Input<typeof mediationCorrectionFields>

/** The columns that each step of a dispute fills, with its date column first. */
export const disputeStepColumns = {
  evidence: ['evidenceAskedOn', 'evidenceWanted', 'evidenceLetter'],
  agreement: ['settledOn', 'terms'],
  unsettled: ['unsettledKnownOn', 'unsettledWhy'],
  referral: ['referredOn', 'opinion', 'letter', 'secondLetter'],
  outcome: ['decidedOn', 'decision'],
} as const

export const toNullColumns = (columns: readonly string[]) => Object.fromEntries(columns.map((name) => [name, null]))

type DisputeStep = CompletedCaseStep & {changes?: Partial<DisputeTable>; meeting?: MediationTable}

/** Lists the steps taken in a dispute, in order, each with the data needed to undo it. */
export function listTakenDisputeSteps({dispute, meetings}: DisputeCase): DisputeStep[] {
  if (!dispute) return []
  const step = (name: string, more: Partial<DisputeStep> = {}) => ({
    name,
    label: `consumer.step.${name}.title`,
    ...more,
  })
  const filled = (name: keyof typeof disputeStepColumns) =>
    dispute[disputeStepColumns[name][0]] ? [step(name, {changes: toNullColumns(disputeStepColumns[name])})] : []
  return [
    step('sheet'),
    ...filled('evidence'),
    ...(dispute.evidenceAskedOn && dispute.evidenceComplete
      ? [step('evidence-came', {changes: {evidenceComplete: 0}})]
      : []),
    ...meetings.flatMap((meeting) =>
      ['invitation', ...(meeting.heldOn ? ['record'] : [])].map((name) => step(name, {meeting, round: meeting.round})),
    ),
    ...(['agreement', 'unsettled', 'referral', 'outcome'] as const).flatMap(filled),
  ]
}

async function withdrawSteps(
  tx: Tx,
  deps: Deps,
  it: DisputeCase,
  steps: readonly DisputeStep[],
  reason: string,
): Promise<void> {
  const {matter} = it
  const dispute = requireDispute(it)
  const more = {unitId: matter.unitId, reason}
  const has = (name: string) => steps.some((step) => step.name === name)
  if (!isMatterOpen(matter)) throw conflict('centreCorrection.problem.closed')
  for (const {name, meeting} of steps) {
    const changes =
      name === 'record' ? toNullColumns(['heldOn', 'present', 'offer', 'result']) : {withdrawnOn: tx.today}
    if (meeting) await mediations.change(tx, meeting, changes, 'step-withdrawn', more)
  }
  await disputes.change(tx, dispute, Object.assign({}, ...steps.map(({changes}) => changes)), 'step-withdrawn', more)
  if (has('referral')) await withdrawMatterFromCommittees(tx, matter.id, [disputeSubject])
  if (has('outcome')) await saveFormerTextAsNote(tx, deps, matter, dispute.decision ?? '')
  for (const note of await listMatterNotes(tx.db, matter.id))
    if (
      note.kind === 'note' &&
      Object.entries(disputeClosingNoteTexts).some(([name, text]) => has(name) && note.words === text)
    )
      await matterNotes.change(tx, note, {kind: 'mistaken'}, 'entry-withdrawn', more)
  const isOver = nextDisputeStep(await loadDisputeCase(deps, tx.db, matter)) === null
  if (isOver && matter.state === 'ours') await matters.change(tx, matter, {state: 'checked'})
  if (isOver || nextDisputeStep(it) !== null) return
  await voidMatterResultNotifications(tx, matter.id)
  await refreshMatterState(tx, matter.id)
}

/**
 * Withdraws a step of a dispute, together with the later steps that depend on it.
 * @throws Refusal not-found; forbidden; conflict
 */
export const disputeStepWithdrawal = disputes.withdrawal({
  parent: lockEditableMatter,
  async apply(tx, dispute, {step, reason}: CaseStepWithdrawalInput, {deps, parent: matter}) {
    const it = await loadDisputeCase(deps, tx.db, matter)
    // Withdrawing an evidence step leaves the mediation intact, because mediation does not depend on the evidence.
    const steps = listCaseStepsToWithdraw(listTakenDisputeSteps(it), step).filter(
      ({name}) => !step.startsWith('evidence') || name.startsWith('evidence'),
    )
    if (step === 'unsettled' && it.meetings.at(-1)?.result === 'failed')
      throw conflict('centreCorrection.problem.failedMeeting')
    if (step === 'sheet' && (await findMediationByRound(tx.db, dispute.id, 1)))
      throw conflict('centreCorrection.problem.invited')
    await withdrawSteps(tx, deps, it, steps, reason)
    if (step !== 'sheet') return
    const {firmName, goods, damage, wish} = dispute
    await saveFormerTextAsNote(tx, deps, matter, [firmName, goods, damage, wish].join('\n'))
    await disputes.remove(tx, dispute, 'step-withdrawn', {reason})
  },
})

/**
 * Corrects the recorded steps of a dispute. An issued document is kept, and its correction is archived as a new
 * version.
 * @throws Refusal not-found; forbidden; conflict
 */
export const disputeCorrection = disputes.correction({
  parent: lockEditableMatter,
  async apply(tx, before, {reason, noticesToldOn, ...changes}: DisputeCorrection, {deps, parent: matter}) {
    // Entering `noticesToldOn` also marks all required notices to the consumer as given. Users normally tick the
    // notices on the complaint sheet, but cannot edit that sheet once the matter is closed.
    const notified = noticesToldOn === null ? {} : {noticesToldOn, notices: JSON.stringify(consumerNotices)}
    await disputes.change(tx, before, {...changes, ...notified}, 'changed', {reason})
    if (before.decision && before.decision !== changes.decision)
      await saveFormerTextAsNote(tx, deps, matter, before.decision)
    for (const name of ['evidence', 'agreement', 'referral'] as const) {
      const on = changes[disputeStepColumns[name][0]]
      if (on && disputeStepColumns[name].some((column) => before[column] !== changes[column]))
        await archiveIssuedDocument(tx, deps, disputeTemplates[name], before.id, {on, reason, isSamePaper: true})
    }
  },
})

/**
 * Corrects a mediation meeting. Changing its result withdraws the steps that followed from the former result.
 * @throws Refusal not-found; forbidden; conflict
 */
export const mediationCorrection = mediations.correction({
  async parent(tx, id, version) {
    const matter = await lockEditableMatter(tx, id, null)
    await disputes.locked(tx, id, version)
    return matter
  },
  version: 'parent',
  async apply(tx, meeting, input: MeetingCorrection, {deps, parent: matter}) {
    if (meeting.withdrawnOn) throw notFound()
    const {reason, mayRecord: _, heldOn, present, offer, result, ...invitation} = input
    const it = await loadDisputeCase(deps, tx.db, matter)
    const isOtherResult = result !== meeting.result
    if (isOtherResult)
      await withdrawSteps(
        tx,
        deps,
        it,
        listCaseStepsToWithdraw(listTakenDisputeSteps(it), `record-${meeting.round}`).slice(1),
        reason,
      )
    const isSameDay = meeting.invitedOn === meeting.plannedOn || invitation.plannedOn < meeting.invitedOn
    const invitedOn = isSameDay && invitation.plannedOn <= heldOn ? invitation.plannedOn : meeting.invitedOn
    const changes = {...invitation, invitedOn, heldOn, present, offer, result}
    await mediations.change(tx, meeting, changes, 'meeting-corrected', {unitId: matter.unitId, reason})
    const dispute = await disputes.locked(tx, meeting.disputeId, null)
    if (result === 'failed' && (isOtherResult || dispute.unsettledKnownOn === meeting.heldOn))
      await disputes.change(tx, dispute, {unsettledKnownOn: heldOn, unsettledWhy: 'failed'}, 'unsettled')
    else await disputes.update(tx, dispute, {})
    if (hasChangedFields(meeting, invitation))
      await archiveIssuedDocument(tx, deps, disputeTemplates.invitation, meeting.id, {
        on: invitedOn,
        reason,
        isSamePaper: true,
      })
    await archiveIssuedDocument(tx, deps, disputeTemplates.record, meeting.id, {on: heldOn, reason, isSamePaper: true})
  },
})
