// The processing steps of a permit application after its receipt. No step can request a document that the note of
// receipt did not list as missing.

import {roundField, suggestLinkedRound} from '#modules/compliance'
import {archiveIssued} from '#services/documents'
import {addDays} from '#thai'
import {field, plainOptions} from '#web'
import {choices, problemAt} from '#web/fields'
import {
  dayWithin,
  letter,
  longText,
  optionalActDayWithin,
  optionalDayWithin,
  orderProblems,
  type Steps,
  stepOf,
} from '../counter/step.ts'
import {explanationRounds, wasDelayed} from './explanations.ts'
import {requestTemplates} from './permission.papers.ts'
import {delays, requests} from './permission.store.ts'
import {type Case, isLate, listIn} from './permission.ts'

const step = stepOf<Case>()

const lastDay = ({request, delays}: Case) => delays.at(-1)?.explainedOn ?? request.completeOn ?? request.receivedOn

const documentsStep = step({
  offered: ({request}) => request.state === 'incomplete' && 'next',
  fields: ({request, today}) => ({
    brought: field.custom(
      {kind: 'checkboxes', options: plainOptions(listIn(request.lacking))},
      choices(listIn(request.lacking)).refine(({length}) => length > 0, 'form.choiceRequired'),
    ),
    broughtOn: dayWithin(request.receivedOn, today),
  }),
  values: ({today}) => ({broughtOn: today}),
  async take(tx, _deps, {request, manual}, {brought, broughtOn}) {
    const left = listIn(request.lacking).filter((document) => !brought.includes(document))
    const complete = {state: 'complete', completeOn: broughtOn, dueOn: addDays(broughtOn, manual.days)} as const
    await requests.change(tx, request, {lacking: JSON.stringify(left), ...(left.length === 0 && complete)}, 'supplied')
  },
})

/**
 * The step that records a letter explaining a delay. A letter sent before the decision can still be entered after the
 * decision, or after a later letter.
 */
const delay = step({
  offered: (it) =>
    isLate(it)
      ? 'next'
      : wasDelayed(it.request, it.today) && it.request.decision !== 'mistaken' && !it.request.destroyedOn && 'also',
  fields: ({request, today}) => ({
    why: longText({}),
    expectedOn: optionalDayWithin(request.dueOn, null),
    explainedOn: dayWithin(request.dueOn, request.decidedOn ?? today),
    roundCountsFrom: roundField,
    letter,
  }),
  values: ({request, today}) => ({explainedOn: request.decidedOn ? null : today}),
  suggest: (it, ctx) => suggestLinkedRound(explanationRounds(it), ctx),
  check: ({explainedOn, expectedOn}) => orderProblems([explainedOn, ['expectedOn', expectedOn]]),
  async take(tx, deps, {request}, input) {
    const id = await delays.add(tx, {...input, requestId: request.id}, 'explained', {unitId: request.unitId})
    await requests.update(tx, request, {})
    await archiveIssued(tx, deps, requestTemplates.delay, id, {on: input.explainedOn})
  },
})

/** The step that records the decision. The decision can be changed until the applicant has been notified. */
const decision = step({
  offered: ({request}) => (request.state === 'complete' ? 'next' : request.state === 'decided' && 'also'),
  fields: (it) => ({
    decision: field.radios(['granted', 'refused'], 'permission.decision'),
    grounds: longText({optional: true, help: true}),
    decidedOn: dayWithin(lastDay(it), it.today),
  }),
  values: ({request: {decision, grounds, decidedOn}, today}) => ({
    decision,
    grounds,
    decidedOn: decidedOn ?? today,
  }),
  check: ({decision, grounds}) =>
    decision === 'refused' && grounds === null ? [problemAt('grounds', 'permission.problem.grounds')] : [],
  async take(tx, _deps, it, input) {
    await requests.change(tx, it.request, {...input, state: 'decided'}, 'decided')
  },
})

const telling = step({
  offered: ({request}) => request.state === 'decided' && 'next',
  fields: ({request, today}) => ({toldOn: dayWithin(request.decidedOn, today), letter}),
  values: ({today}) => ({toldOn: today}),
  async take(tx, deps, {request}, input) {
    await requests.change(tx, request, {...input, state: 'ended'}, 'told')
    await archiveIssued(tx, deps, requestTemplates.result, request.id, {on: input.toldOn})
  },
})

const giveBack = step({
  offered: ({request: {state, supplyBy}, today}) =>
    state === 'incomplete' && supplyBy !== null && supplyBy < today && 'next',
  fields: ({request: {supplyBy}, today}) => ({
    letter,
    decidedOn: optionalActDayWithin(supplyBy && addDays(supplyBy, 1), today),
  }),
  async take(tx, deps, {request}, input) {
    const decidedOn = input.decidedOn ?? tx.today
    const ended = {state: 'ended', decision: 'returned', decidedOn, toldOn: decidedOn} as const
    await requests.change(tx, request, {...input, ...ended}, 'returned')
    await archiveIssued(tx, deps, requestTemplates.result, request.id, {on: decidedOn})
  },
})

const withdrawal = step({
  offered: ({request: {state}}) => (state === 'incomplete' || state === 'complete') && 'also',
  fields: (it) => ({grounds: longText({}), withdrawnOn: dayWithin(lastDay(it), it.today)}),
  values: ({today}) => ({withdrawnOn: today}),
  async take(tx, _deps, it, {grounds, withdrawnOn: on}) {
    await requests.change(
      tx,
      it.request,
      {state: 'ended', decision: 'withdrawn', grounds, decidedOn: on, toldOn: on},
      'withdrawn',
    )
  },
})

export const requestSteps: Steps<Case> = {papers: documentsStep, delay, decision, telling, return: giveBack, withdrawal}
