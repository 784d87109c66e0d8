// The meetings of a mediation: each is invited to, and recorded.

import {z} from 'zod'
import {notFound} from '#lib'
import {archiveIssued} from '#services/documents'
import {readClockTime} from '#thai'
import {optionsOf} from '#web'
import {choice, flag, optionalText, problemAt, readForm, requiredText} from '#web/fields'
import {dayWithin, letterField, type Step, typedDay} from '../counter/step.ts'
import {disputePapers} from './consumer.papers.ts'
import {disputes, mediations} from './consumer.store.ts'
import {type Case, mediationEndsOn, mostMeetings} from './consumer.ts'
import {field, inHand, long, sheetOf} from './sheet.steps.ts'

const planned = ({meetings}: Case) => meetings.find(({heldOn}) => heldOn === null)
const held = ({meetings}: Case) => meetings.filter(({heldOn}) => heldOn !== null)

/** Nothing that follows can lie before this day. */
export const lastDay = (it: Case) => held(it).at(-1)?.heldOn ?? it.matter.receivedOn

export const mayMeet = (it: Case): boolean =>
  held(it).length < mostMeetings(it) && it.today <= (mediationEndsOn(it) ?? it.today)

const clockTime = requiredText(20)
  .transform((typed) => readClockTime(typed) ?? '')
  .refine((time) => time !== '', 'consumer.problem.time')

/** Also moves a meeting that was not held yet; its invitation gets a further edition. */
export const invitation: Step<Case> = {
  offered(it) {
    const step = mayMeet(it) && inHand(it)
    if (step === 'invitation') return 'next'
    return (step === 'evidence' || step === 'evidence-came' || step === 'record' || step === 'agreement') && 'also'
  },
  fields: () => [
    field('plannedOn', 'date'),
    field('beginsAt', 'text', {max: 20, width: 'short', help: true}),
    field('venue', 'text', {max: 240}),
    letterField,
  ],
  values(it) {
    const {beginsAt, venue} = it.meetings.at(-1) ?? {}
    return {plannedOn: typedDay(planned(it)?.plannedOn), beginsAt, venue, letter: planned(it)?.letter}
  },
  async take(tx, deps, it, body) {
    const form = z.object({
      plannedOn: dayWithin(lastDay(it), mediationEndsOn(it)),
      beginsAt: clockTime,
      venue: requiredText(240),
      letter: optionalText(120),
    })
    const input = readForm(form, body)
    const dispute = sheetOf(it)
    const there = planned(it)
    // one that is written down afterwards was not invited to later than it met
    const invitedOn = input.plannedOn < tx.today ? input.plannedOn : tx.today
    const row = {...input, invitedOn, disputeId: dispute.id, round: held(it).length + 1}
    const id = await mediations.put(tx, there, row, 'invited', {unitId: dispute.unitId})
    await disputes.update(tx, dispute, {})
    await archiveIssued(tx, deps, disputePapers.invitation, id, {on: invitedOn})
  },
}

const resultsOf = (it: Case) =>
  held(it).length + 1 < mostMeetings(it) ? (['agreed', 'again', 'failed'] as const) : (['agreed', 'failed'] as const)

export const record: Step<Case> = {
  offered: (it) => inHand(it) === 'record' && 'next',
  fields: (it, t) => [
    field('heldOn', 'date'),
    field('present', 'textarea', {...long, help: true}),
    field('offer', 'textarea', {...long, optional: true, help: true}),
    field('mayRecord', 'checkbox'),
    field('result', 'radios', {options: optionsOf(resultsOf(it), 'consumer.result', t)}),
  ],
  values: (it) => ({heldOn: typedDay(planned(it)?.plannedOn)}),
  async take(tx, deps, it, body) {
    const form = z.object({
      heldOn: dayWithin(lastDay(it), tx.today),
      present: requiredText(long.max),
      offer: optionalText(long.max),
      result: choice(resultsOf(it)),
    })
    const unagreed = form.shape.offer.safeParse(body.offer).data && !flag().safeParse(body.mayRecord).data
    const input = readForm(form, body, unagreed ? [problemAt('mayRecord', 'consumer.problem.mayRecord')] : [])
    const dispute = sheetOf(it)
    const meeting = planned(it)
    if (!meeting) throw notFound()
    await mediations.change(tx, meeting, input, 'mediated', {unitId: dispute.unitId})
    if (input.result === 'failed')
      await disputes.change(tx, dispute, {unsettledKnownOn: input.heldOn, unsettledWhy: 'failed'}, 'unsettled')
    else await disputes.update(tx, dispute, {})
    await archiveIssued(tx, deps, disputePapers.record, meeting.id, {on: input.heldOn})
  },
}
