import type {Deps, Reader, Translate} from '#core'
import {notFound} from '#lib'
import {type Ctx, correctionForm, formGroup, loadById, type Routes, withdrawalForm} from '#web'
import {problemAt} from '#web/fields'
import {
  correctionPaths,
  orderProblems,
  stepChoice,
  stepConsequences,
  stepWithdrawalFields,
} from '../counter/steps-taken.ts'
import {correctionPage} from '../desk/matter-form.ts'
import {matterNumber} from '../matter/matter.ts'
import {delayCorrection, requestCorrection, requestStepWithdrawal, stepsTaken} from './correction.actions.ts'
import {caseOf} from './permission.actions.ts'
import {delayCorrectionFields, requestCorrectionFields} from './permission.fields.ts'
import {topCrumb} from './permission.page.ts'
import {requestOf, requests} from './permission.store.ts'
import {delayCorrectionPath, duesOfRequest, requestPath} from './permission.ts'
import type {RequestTable} from './tables.ts'

/** Register them before the steps, whose `:step` would match these addresses too. */
export function correctionRoutes(router: Routes, deps: Deps): void {
  async function load(ctx: Ctx) {
    const request = await loadById(deps, requests, 'edit')(ctx)
    if (request.destroyedOn) throw notFound()
    return {...request, it: await caseOf(deps, deps.db, request)}
  }
  const form = formGroup(router, deps, {
    messages: 'permission',
    keyOf: () => 'centreCorrection',
    load,
    above: (request, t) => [topCrumb(t), {label: matterNumber(request), href: requestPath(request.id)}],
  })
  const paths = correctionPaths(requestPath(':id'))
  const shared = {
    page: (request: RequestTable, t: Translate) => correctionPage('correct', 'papers', request.applicant, t),
    async follows(db: Reader, request: RequestTable, t: Translate) {
      const it = await caseOf(deps, db, (await requestOf(db, request.id)) ?? request)
      return [
        {label: t('permission.field.number'), value: matterNumber(it.request)},
        ...stepConsequences(stepsTaken(it), duesOfRequest(it), t),
      ]
    },
  }
  form('mistake', {
    path: paths.withdraw,
    ...shared,
    ...withdrawalForm(deps, requestStepWithdrawal),
    fields: stepWithdrawalFields,
    widgets: ({it}, t) => stepChoice(stepsTaken(it), t),
    page: (request, t) => correctionPage('withdraw', 'steps', request.applicant, t),
  })
  form('correction', {
    path: paths.correct,
    ...shared,
    ...correctionForm(deps, requestCorrection),
    fields: requestCorrectionFields,
    adapt: ({supplyBy, completeOn, decidedOn, toldOn}) => ({
      ...(!supplyBy && {supplyBy: null}),
      ...(!(supplyBy && completeOn) && {completeOn: null}),
      ...(!decidedOn && {decidedOn: null, grounds: null}),
      ...(!toldOn && {toldOn: null, letter: null}),
    }),
    check: ({receivedOn, supplyBy, completeOn, decidedOn, toldOn, grounds}, {it: {request, delays, today}}) => [
      ...orderProblems([receivedOn, ['supplyBy', supplyBy]]),
      ...orderProblems([
        ['receivedOn', receivedOn],
        ['completeOn', completeOn],
        ...delays.map(({explainedOn}) => explainedOn),
        ['decidedOn', decidedOn],
        ['toldOn', toldOn],
        today,
      ]),
      ...(request.decision === 'refused' && grounds === null
        ? [problemAt('grounds', 'permission.problem.grounds')]
        : []),
    ],
  })
  form('delay', {
    path: delayCorrectionPath(':id', ':delay'),
    async load(ctx: Ctx) {
      const request = await load(ctx)
      const entry = request.it.delays.find(({id}) => id === ctx.params.delay)
      if (!entry) throw notFound()
      return {...request, entry, at: request.it.delays.indexOf(entry)}
    },
    ...shared,
    ...correctionForm(deps, delayCorrection),
    fields: delayCorrectionFields,
    check: ({explainedOn}, {it: {request, delays, today}, at}) =>
      orderProblems([
        delays[at - 1]?.explainedOn ?? request.completeOn,
        ['explainedOn', explainedOn],
        delays[at + 1]?.explainedOn ?? request.decidedOn ?? today,
      ]),
  })
}
