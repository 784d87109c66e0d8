// The processing steps of a permit application after its receipt. No step can request a document that the note of
// receipt did not list as missing.

import {preselectDutyRoundFromQuery, recurringDutyRoundField} from '#modules/compliance'
import {archiveIssuedDocument} from '#services/documents'
import {optionalSignerField} from '#services/signatures'
import {addDays} from '#thai'
import {field, toUntranslatedOptions} from '#web'
import {buildFieldError, multipleChoiceSchema} from '#web/fields'
import {
  boundedActionDateField,
  type CaseSteps,
  counterLetterNumberField,
  createTypedCaseStepFactory,
  longTextField,
  optionalBoundedActionDateField,
  optionalBoundedDateField,
  secondLetterNumberField,
} from '../counter/step.ts'
import {listDelayExplanationDeadlines, wasPermitDelayed} from './explanations.ts'
import {listPermitDateProblems} from './permission.invariants.ts'
import {permitTemplates} from './permission.papers.ts'
import {permitDelays, permitRequests} from './permission.store.ts'
import {isPermitOverdue, type PermitCase, parseJsonStringList} from './permission.ts'

const step = createTypedCaseStepFactory<PermitCase>()

const documentsStep = step({
  offered: ({request}) => request.state === 'incomplete' && 'next',
  fields: ({request, today}) => ({
    brought: field.custom(
      {kind: 'checkboxes', options: toUntranslatedOptions(parseJsonStringList(request.lacking))},
      multipleChoiceSchema(parseJsonStringList(request.lacking)).refine(
        ({length}) => length > 0,
        'form.choiceRequired',
      ),
    ),
    broughtOn: boundedActionDateField(request.receivedOn, today),
  }),
  values: ({today}) => ({broughtOn: today}),
  async take(tx, _deps, {request, manual}, {brought, broughtOn}) {
    const left = parseJsonStringList(request.lacking).filter((document) => !brought.includes(document))
    const complete = {state: 'complete', completeOn: broughtOn, dueOn: addDays(broughtOn, manual.days)} as const
    await permitRequests.change(
      tx,
      request,
      {lacking: JSON.stringify(left), ...(left.length === 0 && complete)},
      'supplied',
    )
  },
})

/**
 * The step that records a letter explaining a delay. A letter sent before the decision can still be entered after the
 * decision, or after a later letter.
 */
const delayStep = step({
  offered: (it) =>
    isPermitOverdue(it)
      ? 'next'
      : wasPermitDelayed(it.request, it.today) &&
        it.request.decision !== 'mistaken' &&
        !it.request.destroyedOn &&
        'also',
  fields: ({request, today}) => ({
    why: longTextField({}),
    expectedOn: optionalBoundedDateField(request.dueOn, null),
    explainedOn: boundedActionDateField(null, today),
    roundCountsFrom: recurringDutyRoundField,
    letter: counterLetterNumberField,
    secondLetter: secondLetterNumberField,
    signer: optionalSignerField,
  }),
  letter: {template: permitTemplates.delay.name, day: 'explainedOn'},
  values: ({request, today}) => ({explainedOn: request.decidedOn ? null : today}),
  suggest: (it, ctx) => preselectDutyRoundFromQuery(listDelayExplanationDeadlines(it), ctx),
  check: (input, it) => listPermitDateProblems(input, it, 'new'),
  async take(tx, deps, {request}, {signer, ...input}) {
    const id = await permitDelays.add(tx, {...input, requestId: request.id}, 'explained', {unitId: request.unitId})
    await permitRequests.update(tx, request, {})
    await archiveIssuedDocument(tx, deps, permitTemplates.delay, id, {on: input.explainedOn, signerId: signer})
  },
})

/** The step that records the decision. The decision can be changed until the applicant has been notified. */
const decisionStep = step({
  offered: ({request}) => (request.state === 'complete' ? 'next' : request.state === 'decided' && 'also'),
  fields: (it) => ({
    decision: field.radios(['granted', 'refused'], 'permission.decision'),
    grounds: longTextField({optional: true, help: true}),
    decidedOn: boundedActionDateField(null, it.today),
  }),
  values: ({request: {decision, grounds, decidedOn}, today}) => ({
    decision,
    grounds,
    decidedOn: decidedOn ?? today,
  }),
  check: ({decision, grounds, decidedOn}, it) => [
    ...(decision === 'refused' && grounds === null ? [buildFieldError('grounds', 'permission.problem.grounds')] : []),
    ...listPermitDateProblems({decidedOn}, it),
  ],
  async take(tx, _deps, it, input) {
    await permitRequests.change(tx, it.request, {...input, state: 'decided'}, 'decided')
  },
})

const notificationStep = step({
  offered: ({request}) => request.state === 'decided' && 'next',
  fields: ({today}) => ({
    toldOn: boundedActionDateField(null, today),
    letter: counterLetterNumberField,
    signer: optionalSignerField,
  }),
  letter: {template: permitTemplates.result.name, day: 'toldOn'},
  values: ({today}) => ({toldOn: today}),
  check: (input, it) => listPermitDateProblems(input, it),
  async take(tx, deps, {request}, {signer, ...input}) {
    await permitRequests.change(tx, request, {...input, state: 'ended'}, 'told')
    await archiveIssuedDocument(tx, deps, permitTemplates.result, request.id, {on: input.toldOn, signerId: signer})
  },
})

const returnStep = step({
  offered: ({request: {state, supplyBy}, today}) =>
    state === 'incomplete' && supplyBy !== null && supplyBy < today && 'next',
  fields: ({today}) => ({
    letter: counterLetterNumberField,
    decidedOn: optionalBoundedActionDateField(null, today),
    signer: optionalSignerField,
  }),
  letter: {template: permitTemplates.result.name, day: 'decidedOn'},
  check: ({decidedOn}, it) => listPermitDateProblems({decidedOn, decision: 'returned'}, it),
  async take(tx, deps, {request}, {signer, ...input}) {
    const decidedOn = input.decidedOn ?? tx.today
    const ended = {state: 'ended', decision: 'returned', decidedOn, toldOn: decidedOn} as const
    await permitRequests.change(tx, request, {...input, ...ended}, 'returned')
    await archiveIssuedDocument(tx, deps, permitTemplates.result, request.id, {on: decidedOn, signerId: signer})
  },
})

const withdrawalStep = step({
  offered: ({request: {state}}) => (state === 'incomplete' || state === 'complete') && 'also',
  fields: (it) => ({grounds: longTextField({}), withdrawnOn: boundedActionDateField(null, it.today)}),
  values: ({today}) => ({withdrawnOn: today}),
  check: ({withdrawnOn}, it) =>
    listPermitDateProblems({decidedOn: withdrawnOn}, it).map((problem) => ({...problem, field: 'withdrawnOn'})),
  async take(tx, _deps, it, {grounds, withdrawnOn: on}) {
    await permitRequests.change(
      tx,
      it.request,
      {state: 'ended', decision: 'withdrawn', grounds, decidedOn: on, toldOn: on},
      'withdrawn',
    )
  },
})

export const permitSteps: CaseSteps<PermitCase> = {
  papers: documentsStep,
  delay: delayStep,
  decision: decisionStep,
  telling: notificationStep,
  return: returnStep,
  withdrawal: withdrawalStep,
}
