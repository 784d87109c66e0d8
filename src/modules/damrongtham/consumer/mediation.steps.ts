// The mediation steps of a consumer dispute: inviting the parties to a meeting, and recording its result.

import {orNotFound} from '#lib'
import {archiveIssuedDocument} from '#services/documents'
import {optionalSignerField} from '#services/signatures'
import {readClockTime} from '#thai'
import {field} from '#web'
import {buildFieldError, requiredText} from '#web/fields'
import {
  boundedActionDateField,
  boundedPlannedDateField,
  counterLetterNumberField,
  longTextField,
  optionalBoundedActionDateField,
  secondLetterNumberField,
} from '../counter/step.ts'
import {listDisputeDateProblems} from './consumer.invariants.ts'
import {disputeTemplates} from './consumer.papers.ts'
import {disputes, findMediationByRound, mediations} from './consumer.store.ts'
import {type DisputeCase, getMediationDeadline, maxMediationMeetings} from './consumer.ts'
import {defineDisputeStep, findCentreNextDisputeStep, requireDispute} from './sheet.steps.ts'

const findPlannedMeeting = ({meetings}: DisputeCase) => meetings.find(({heldOn}) => heldOn === null)
const meetingsHeld = ({meetings}: DisputeCase) => meetings.filter(({heldOn}) => heldOn !== null)

export const canHoldMediation = (it: DisputeCase): boolean =>
  meetingsHeld(it).length < maxMediationMeetings(it) && it.today <= (getMediationDeadline(it) ?? it.today)

export const timeOfDaySchema = requiredText(20)
  .transform((typed) => readClockTime(typed) ?? '')
  .refine((time) => time !== '', 'consumer.problem.time')

/**
 * The step that invites the parties to mediation. It also reschedules a meeting that was not held yet, and then issues
 * a new version of the invitation.
 */
export const mediationInvitationStep = defineDisputeStep({
  offered(it) {
    const due = meetingsHeld(it).length < maxMediationMeetings(it) && findCentreNextDisputeStep(it)
    // The step stays available after the mediation deadline, so that staff can still record a meeting that took place
    // before the deadline.
    if (due === 'invitation') return canHoldMediation(it) ? 'next' : 'also'
    return (due === 'evidence' || due === 'evidence-came' || due === 'record' || due === 'agreement') && 'also'
  },
  fields: (it) => ({
    plannedOn: boundedPlannedDateField(null, getMediationDeadline(it)),
    beginsAt: field.custom({kind: 'text', max: 20, width: 'short', help: true}, timeOfDaySchema),
    venue: field.text(240),
    letter: counterLetterNumberField,
    secondLetter: secondLetterNumberField,
    invitedOn: optionalBoundedActionDateField(null, it.today),
    signer: optionalSignerField,
  }),
  letter: {template: disputeTemplates.invitation.name, day: 'invitedOn'},
  values(it) {
    const {beginsAt, venue} = it.meetings.at(-1) ?? {}
    const {plannedOn, letter, secondLetter} = findPlannedMeeting(it) ?? {}
    return {plannedOn, beginsAt, venue, letter, secondLetter}
  },
  check: (input, it) => listDisputeDateProblems(input, it, meetingsHeld(it).length + 1),
  async take(tx, deps, it, {signer, ...input}) {
    const dispute = requireDispute(it)
    const round = meetingsHeld(it).length + 1
    const existing = await findMediationByRound(tx.db, dispute.id, round)
    // For a meeting that is entered afterwards, the invitation's default date is the meeting's date and not today.
    const invitedOn = input.invitedOn ?? (input.plannedOn < tx.today ? input.plannedOn : tx.today)
    const row = {...input, invitedOn, disputeId: dispute.id, round, withdrawnOn: null}
    const id = await mediations.put(tx, existing, row, 'invited', {unitId: dispute.unitId})
    await disputes.update(tx, dispute, {})
    await archiveIssuedDocument(tx, deps, disputeTemplates.invitation, id, {on: invitedOn, signerId: signer})
  },
})

const allowedResults = (it: DisputeCase) =>
  meetingsHeld(it).length + 1 < maxMediationMeetings(it)
    ? (['agreed', 'again', 'failed'] as const)
    : (['agreed', 'failed'] as const)

export const mediationRecordStep = defineDisputeStep({
  offered: (it) => findCentreNextDisputeStep(it) === 'record' && 'next',
  fields: (it) => ({
    heldOn: boundedActionDateField(null, it.today),
    present: longTextField({help: true}),
    offer: longTextField({optional: true, help: true}),
    mayRecord: field.checkbox(),
    result: field.radios(allowedResults(it), 'consumer.result'),
  }),
  suggest: (it) => ({heldOn: findPlannedMeeting(it)?.plannedOn}),
  check: ({heldOn, offer, mayRecord}, it) => [
    ...listDisputeDateProblems({heldOn}, it, meetingsHeld(it).length + 1),
    ...(offer && !mayRecord ? [buildFieldError('mayRecord', 'consumer.problem.mayRecord')] : []),
  ],
  async take(tx, deps, it, {mayRecord: _, ...input}) {
    const dispute = requireDispute(it)
    const meeting = orNotFound(findPlannedMeeting(it))
    await mediations.change(tx, meeting, input, 'mediated', {unitId: dispute.unitId})
    if (input.result === 'failed')
      await disputes.change(tx, dispute, {unsettledKnownOn: input.heldOn, unsettledWhy: 'failed'}, 'unsettled')
    else await disputes.update(tx, dispute, {})
    await archiveIssuedDocument(tx, deps, disputeTemplates.record, meeting.id, {on: input.heldOn})
  },
})
