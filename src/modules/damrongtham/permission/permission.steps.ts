// What follows the counter. No step can ask for a paper that the first note did not name.

import {z} from 'zod'
import {archiveIssued} from '#services/documents'
import {addDays} from '#thai'
import {fieldsIn, optionsOf} from '#web'
import {choice, choices, optionalText, problemAt, readForm, requiredText, withCrossChecks} from '#web/fields'
import {dayWithin, letterField, optionalDayWithin, type Step, type Steps, typedDay} from '../counter/step.ts'
import {requestPapers} from './permission.papers.ts'
import {delays, requests} from './permission.store.ts'
import {type Case, isLate, listIn} from './permission.ts'

export const field = fieldsIn('permission')
export const asOptions = (papers: string) => listIn(papers).map((paper) => ({value: paper, label: paper}))

const long = {max: 4000, rows: 3}
const lastDay = ({request, delays}: Case) => delays.at(-1)?.explainedOn ?? request.completeOn ?? request.receivedOn

const papers: Step<Case> = {
  offered: ({request}) => request.state === 'incomplete' && 'next',
  fields: ({request}) => [
    field('brought', 'checkboxes', {options: asOptions(request.lacking)}),
    field('broughtOn', 'date'),
  ],
  values: ({today}) => ({broughtOn: typedDay(today)}),
  async take(tx, _parts, {request, manual}, body) {
    const wanted = listIn(request.lacking)
    const {brought, broughtOn} = readForm(
      z.object({
        brought: choices(wanted).refine(({length}) => length > 0, 'form.choiceRequired'),
        broughtOn: dayWithin(request.receivedOn, tx.today),
      }),
      body,
    )
    const left = wanted.filter((paper) => !brought.includes(paper))
    const complete = {state: 'complete', completeOn: broughtOn, dueOn: addDays(broughtOn, manual.days)} as const
    await requests.change(tx, request, {lacking: JSON.stringify(left), ...(left.length === 0 && complete)}, 'supplied')
  },
}

const delay: Step<Case> = {
  offered: (it) => isLate(it) && 'next',
  fields: () => [
    field('why', 'textarea', long),
    field('expectedOn', 'date', {optional: true}),
    field('explainedOn', 'date'),
    letterField,
  ],
  values: ({today}) => ({explainedOn: typedDay(today)}),
  async take(tx, deps, {request, delays: earlier}, body) {
    const form = z.object({
      why: requiredText(long.max),
      expectedOn: optionalDayWithin(tx.today, null),
      explainedOn: dayWithin(earlier.at(-1)?.explainedOn ?? request.dueOn, tx.today),
      letter: optionalText(120),
    })
    const input = readForm(form, body)
    const id = await delays.add(tx, {...input, requestId: request.id}, 'explained', {unitId: request.unitId})
    await requests.update(tx, request, {})
    await archiveIssued(tx, deps, requestPapers.delay, id, {on: input.explainedOn})
  },
}

const decisions = ['granted', 'refused'] as const

/** It can be put right until the applicant was told. */
const decision: Step<Case> = {
  offered: ({request}) => (request.state === 'complete' ? 'next' : request.state === 'decided' && 'also'),
  fields: (_, t) => [
    field('decision', 'radios', {options: optionsOf(decisions, 'permission.decision', t)}),
    field('grounds', 'textarea', {...long, optional: true, help: true}),
    field('decidedOn', 'date'),
  ],
  values: ({request: {decision, grounds, decidedOn}, today}) => ({
    decision,
    grounds,
    decidedOn: typedDay(decidedOn ?? today),
  }),
  async take(tx, _parts, it, body) {
    const form = withCrossChecks(
      z.object({
        decision: choice(decisions),
        grounds: optionalText(long.max),
        decidedOn: dayWithin(lastDay(it), tx.today),
      }),
      (input) =>
        input.decision === 'refused' && input.grounds === null
          ? [problemAt('grounds', 'permission.problem.grounds')]
          : [],
    )
    await requests.change(tx, it.request, {...readForm(form, body), state: 'decided'}, 'decided')
  },
}

const telling: Step<Case> = {
  offered: ({request}) => request.state === 'decided' && 'next',
  fields: () => [field('toldOn', 'date'), letterField],
  values: ({today}) => ({toldOn: typedDay(today)}),
  async take(tx, deps, {request}, body) {
    const input = readForm(z.object({toldOn: dayWithin(request.decidedOn, tx.today), letter: optionalText(120)}), body)
    await requests.change(tx, request, {...input, state: 'ended'}, 'told')
    await archiveIssued(tx, deps, requestPapers.result, request.id, {on: input.toldOn})
  },
}

const giveBack: Step<Case> = {
  offered: ({request: {state, supplyBy}, today}) =>
    state === 'incomplete' && supplyBy !== null && supplyBy < today && 'next',
  fields: () => [letterField],
  values: () => ({}),
  async take(tx, deps, {request}, body) {
    const input = readForm(z.object({letter: optionalText(120)}), body)
    const ended = {state: 'ended', decision: 'returned', decidedOn: tx.today, toldOn: tx.today} as const
    await requests.change(tx, request, {...input, ...ended}, 'returned')
    await archiveIssued(tx, deps, requestPapers.result, request.id, {on: tx.today})
  },
}

const withdrawal: Step<Case> = {
  offered: ({request: {state}}) => (state === 'incomplete' || state === 'complete') && 'also',
  fields: () => [field('grounds', 'textarea', long), field('withdrawnOn', 'date')],
  values: ({today}) => ({withdrawnOn: typedDay(today)}),
  async take(tx, _parts, it, body) {
    const form = z.object({grounds: requiredText(long.max), withdrawnOn: dayWithin(lastDay(it), tx.today)})
    const {grounds, withdrawnOn: on} = readForm(form, body)
    await requests.change(
      tx,
      it.request,
      {state: 'ended', decision: 'withdrawn', grounds, decidedOn: on, toldOn: on},
      'withdrawn',
    )
  },
}

export const requestSteps: Steps<Case> = {papers, delay, decision, telling, return: giveBack, withdrawal}
