import type {Deps, Reader, Translate} from '#core'
import {notFound} from '#lib'
import {type Ctx, formGroup, loadById, type Routes} from '#web'
import {problemAt} from '#web/fields'
import {orderProblems, slipPaths, stepConsequences, undoFields, undoWidgets} from '../counter/slip.ts'
import {slipPage} from '../desk/matter-form.ts'
import {matterNumber} from '../matter/matter.ts'
import {caseOf} from './permission.actions.ts'
import {delayCorrectionFields, requestCorrectionFields} from './permission.fields.ts'
import {topCrumb} from './permission.page.ts'
import {requestOf, requests} from './permission.store.ts'
import {type Case, delayCorrectionPath, duesOfRequest, requestPath} from './permission.ts'
import {correctDelay, correctRequest, stepsTaken, withdrawRequestStep} from './slip.actions.ts'

/** Register them before the steps, whose `:step` would match these addresses too. */
export function slipRoutes(router: Routes, deps: Deps): void {
  async function load(ctx: Ctx) {
    const request = await loadById(deps, requests, 'edit')(ctx)
    if (request.destroyedOn) throw notFound()
    return caseOf(deps, deps.db, request)
  }
  const form = formGroup<Case>(router, deps, {
    messages: 'permission',
    keyOf: () => 'centreSlip',
    load,
    above: ({request}, t) => [topCrumb(t), {label: matterNumber(request), href: requestPath(request.id)}],
  })
  const paths = slipPaths(requestPath(':id'))
  const shared = {
    version: ({request}: Case) => request.version,
    page: ({request}: Case, t: Translate) => slipPage('correct', 'papers', request.applicant, t),
    async follows(db: Reader, {request}: Case, t: Translate) {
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
    fields: undoFields,
    widgets: (it, t) => undoWidgets(stepsTaken(it), t),
    page: ({request}, t) => slipPage('withdraw', 'steps', request.applicant, t),
    run: (tx, {request}, input, {version}) => withdrawRequestStep(tx, deps, request.id, {...input, version}),
  })
  form('correction', {
    path: paths.correct,
    ...shared,
    fields: requestCorrectionFields,
    adapt: ({request: {supplyBy, completeOn, decidedOn, toldOn}}) => ({
      ...(!supplyBy && {supplyBy: null}),
      ...(!(supplyBy && completeOn) && {completeOn: null}),
      ...(!decidedOn && {decidedOn: null, grounds: null}),
      ...(!toldOn && {toldOn: null, letter: null}),
    }),
    values: ({request}) => request,
    check: ({receivedOn, supplyBy, completeOn, decidedOn, toldOn, grounds}, {request, delays, today}) => [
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
    run: (tx, {request}, input, {version}) => correctRequest(tx, deps, request.id, {...input, version}),
  })
  form('delay', {
    path: delayCorrectionPath(':id', ':delay'),
    async load(ctx: Ctx) {
      const it = await load(ctx)
      const delay = it.delays.find(({id}) => id === ctx.params.delay)
      if (!delay) throw notFound()
      return {...it, delay, at: it.delays.indexOf(delay)}
    },
    ...shared,
    fields: delayCorrectionFields,
    values: ({delay}) => delay,
    check: ({explainedOn}, {request, delays, at, today}) =>
      orderProblems([
        delays[at - 1]?.explainedOn ?? request.completeOn,
        ['explainedOn', explainedOn],
        delays[at + 1]?.explainedOn ?? request.decidedOn ?? today,
      ]),
    run: (tx, {delay}, input, {version}) => correctDelay(tx, deps, delay, {...input, version}),
  })
}
