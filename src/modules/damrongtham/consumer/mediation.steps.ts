// The mediation steps of a consumer dispute: inviting the parties to a meeting, and recording its result.

import {orNotFound} from '#lib'
import {archiveIssued} from '#services/documents'
import {readClockTime} from '#thai'
import {field} from '#web'
import {problemAt, requiredText} from '#web/fields'
import {dayWithin, letter, longText, optionalActDayWithin, plannedDayWithin} from '../counter/step.ts'
import {disputeTemplates} from './consumer.papers.ts'
import {disputes, mediations, meetingOfRound} from './consumer.store.ts'
import {type Case, mediationEndsOn, mostMeetings} from './consumer.ts'
import {inHand, sheetOf, step} from './sheet.steps.ts'

const planned = ({meetings}: Case) => meetings.find(({heldOn}) => heldOn === null)
const meetingsHeld = ({meetings}: Case) => meetings.filter(({heldOn}) => heldOn !== null)

/**
 * Returns the earliest possible date of the next step: that of the last mediation meeting, or else of the matter's
 * receipt.
 */
export const lastDay = (it: Case) => meetingsHeld(it).at(-1)?.heldOn ?? it.matter.receivedOn

export const mayMeet = (it: Case): boolean =>
  meetingsHeld(it).length < mostMeetings(it) && it.today <= (mediationEndsOn(it) ?? it.today)

export const clockTime = requiredText(20)
  .transform((typed) => readClockTime(typed) ?? '')
  .refine((time) => time !== '', 'consumer.problem.time')

/**
 * The step that invites the parties to mediation. It also reschedules a meeting that was not held yet, and then issues
 * a new version of the invitation.
 */
export const invitation = step({
  offered(it) {
    const due = meetingsHeld(it).length < mostMeetings(it) && inHand(it)
    // A meeting that was held in time may be entered after the time for mediation has ended.
    if (due === 'invitation') return mayMeet(it) ? 'next' : 'also'
    return (due === 'evidence' || due === 'evidence-came' || due === 'record' || due === 'agreement') && 'also'
  },
  fields: (it) => ({
    plannedOn: plannedDayWithin(lastDay(it), mediationEndsOn(it)),
    beginsAt: field.custom({kind: 'text', max: 20, width: 'short', help: true}, clockTime),
    venue: field.text(240),
    letter,
    invitedOn: optionalActDayWithin(lastDay(it), it.today),
  }),
  values(it) {
    const {beginsAt, venue} = it.meetings.at(-1) ?? {}
    return {plannedOn: planned(it)?.plannedOn, beginsAt, venue, letter: planned(it)?.letter}
  },
  check: ({invitedOn, plannedOn}) =>
    invitedOn && plannedOn && invitedOn > plannedOn
      ? [problemAt('invitedOn', 'counter.notAfter', {day: plannedOn})]
      : [],
  async take(tx, deps, it, input) {
    const dispute = sheetOf(it)
    const round = meetingsHeld(it).length + 1
    const there = await meetingOfRound(tx.db, dispute.id, round)
    // For a meeting that is entered afterwards, the invitation's default date is the meeting's date and not today.
    const invitedOn = input.invitedOn ?? (input.plannedOn < tx.today ? input.plannedOn : tx.today)
    const row = {...input, invitedOn, disputeId: dispute.id, round, withdrawnOn: null}
    const id = await mediations.put(tx, there, row, 'invited', {unitId: dispute.unitId})
    await disputes.update(tx, dispute, {})
    await archiveIssued(tx, deps, disputeTemplates.invitation, id, {on: invitedOn})
  },
})

const resultsOf = (it: Case) =>
  meetingsHeld(it).length + 1 < mostMeetings(it)
    ? (['agreed', 'again', 'failed'] as const)
    : (['agreed', 'failed'] as const)

export const record = step({
  offered: (it) => inHand(it) === 'record' && 'next',
  fields: (it) => ({
    heldOn: dayWithin(lastDay(it), it.today),
    present: longText({help: true}),
    offer: longText({optional: true, help: true}),
    mayRecord: field.checkbox(),
    result: field.radios(resultsOf(it), 'consumer.result'),
  }),
  suggest: (it) => ({heldOn: planned(it)?.plannedOn}),
  check: ({offer, mayRecord}) => (offer && !mayRecord ? [problemAt('mayRecord', 'consumer.problem.mayRecord')] : []),
  async take(tx, deps, it, {mayRecord: _, ...input}) {
    const dispute = sheetOf(it)
    const meeting = orNotFound(planned(it))
    await mediations.change(tx, meeting, input, 'mediated', {unitId: dispute.unitId})
    if (input.result === 'failed')
      await disputes.change(tx, dispute, {unsettledKnownOn: input.heldOn, unsettledWhy: 'failed'}, 'unsettled')
    else await disputes.update(tx, dispute, {})
    await archiveIssued(tx, deps, disputeTemplates.record, meeting.id, {on: input.heldOn})
  },
})
