import {can, type Deps, type Reader, type Translate} from '#core'
import {conflict, notFound, orNotFound} from '#lib'
import {buildUnfulfilledDutyRoundDropdown, recurringDutyRoundField} from '#modules/compliance'
import {showDestroyedRecord} from '#services/disposal'
import {showIssuedDocument} from '#services/documents'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {
  type Ctx,
  correctionForm,
  createRecordByIdLoader,
  field,
  formGroup,
  loadRecordPanels,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
} from '#web'
import {buildFieldError} from '#web/fields'
import {
  buildCaseStepFormOptions,
  buildCompletedStepOptions,
  buildCorrectionAndWithdrawalPaths,
  describeStepWithdrawalEffects,
  requireOwnProperty,
  stepWithdrawalFields,
  validateNotInFuture,
} from '../counter/step.ts'
import {buildCorrectionFormLabels} from '../desk/matter-form.ts'
import {matterNumber} from '../matter/matter.ts'
import {listDelayExplanationDeadlines} from './explanations.ts'
import {permitManualRoutes} from './manual.routes.ts'
import {
  listRecordedPermitSteps,
  loadPermitCase,
  permitDelayCorrection,
  permitRequestCorrection,
  permitStepWithdrawal,
  receivePermitRequest,
  recordPermitStep,
} from './permission.actions.ts'
import {delayCorrectionFields, permitCorrectionFields, permitRequestFields} from './permission.fields.ts'
import {listPermitDateProblems, permitDateOrder} from './permission.invariants.ts'
import {permitRequestList} from './permission.list.ts'
import {permitListCrumb, permitRequestPage} from './permission.page.ts'
import {permitTemplates} from './permission.papers.ts'
import {permitSteps} from './permission.steps.ts'
import {listPermitDelays, permitManuals, permitRequestById, permitRequests} from './permission.store.ts'
import {
  listPermitDeadlines,
  type PermitCase,
  parseJsonStringList,
  permitDelayCorrectionPath,
  permitManualPath,
  permitRequestPath,
  permitRequestSubject,
} from './permission.ts'
import type {PermitManualTable, PermitRequestTable} from './tables.ts'

const requestRoute = permitRequestPath(':id')

function requestFormRoutes(router: Routes, deps: Deps): void {
  async function load(ctx: Ctx) {
    const request = await createRecordByIdLoader(deps, permitRequests, 'edit')(ctx)
    if (request.destroyedOn) throw notFound()
    return {...request, it: await loadPermitCase(deps, deps.db, request)}
  }
  const form = formGroup(router, deps, {
    messages: 'permission',
    keyOf: () => 'centreCorrection',
    load,
    above: (request, t) => [
      permitListCrumb(t),
      {label: t('permission.title', {number: matterNumber(request)}), href: permitRequestPath(request.id)},
    ],
  })
  const paths = buildCorrectionAndWithdrawalPaths(requestRoute)
  const shared = {
    page: (request: PermitRequestTable, t: Translate) =>
      buildCorrectionFormLabels('correct', 'papers', request.applicant, t),
    async follows(db: Reader, request: PermitRequestTable, t: Translate) {
      const it = await loadPermitCase(deps, db, (await permitRequestById(db, request.id)) ?? request)
      return [
        {label: t('permission.field.number'), value: matterNumber(it.request)},
        ...describeStepWithdrawalEffects(listRecordedPermitSteps(it), listPermitDeadlines(it), t),
      ]
    },
  }
  form('mistake', {
    path: paths.withdraw,
    ...shared,
    ...withdrawalForm(deps, permitStepWithdrawal),
    fields: stepWithdrawalFields,
    widgets: ({it}, t) => buildCompletedStepOptions(listRecordedPermitSteps(it), t),
    page: (request, t) => buildCorrectionFormLabels('withdraw', 'steps', request.applicant, t),
  })
  form('correction', {
    path: paths.correct,
    ...shared,
    ...correctionForm(deps, permitRequestCorrection),
    fields: permitCorrectionFields,
    adapt: ({supplyBy, completeOn, decidedOn, toldOn}) => ({
      ...(!supplyBy && {supplyBy: null}),
      ...(!(supplyBy && completeOn) && {completeOn: null}),
      ...(!decidedOn && {decidedOn: null, grounds: null}),
      ...(!toldOn && {toldOn: null, letter: null}),
    }),
    check: (input, {it}) => [
      ...validateNotInFuture(input, ['receivedOn', 'completeOn', 'decidedOn', 'toldOn'], it.today),
      // The action calculates the due date again, and only then can it be compared.
      ...listPermitDateProblems({...input, dueOn: null}, it),
      ...(it.request.decision === 'refused' && input.grounds === null
        ? [buildFieldError('grounds', 'permission.problem.grounds')]
        : []),
    ],
  })
  form('delay', {
    path: permitDelayCorrectionPath(':id', ':delay'),
    async load(ctx: Ctx) {
      const request = await load(ctx)
      const entry = orNotFound(request.it.delays.find(({id}) => id === ctx.params.delay))
      return {...request, entry}
    },
    ...shared,
    ...correctionForm(deps, permitDelayCorrection),
    fields: delayCorrectionFields,
    // If the submitted correction omits `roundCountsFrom`, the stored value is kept.
    adapt: ({entry}, {method, state}) =>
      method === 'POST' && state.body.roundCountsFrom === undefined
        ? {
            roundCountsFrom: field.withSchema(
              recurringDutyRoundField,
              recurringDutyRoundField.schema.transform(() => entry.roundCountsFrom),
            ),
          }
        : {},
    widgets({it, entry}, t) {
      const otherLetters = it.delays.filter(({id}) => id !== entry.id)
      return buildUnfulfilledDutyRoundDropdown(
        listDelayExplanationDeadlines({...it, delays: otherLetters}),
        t,
        entry.roundCountsFrom,
      )
    },
    check: (input, {it, entry}) => [
      ...validateNotInFuture(input, ['explainedOn'], it.today),
      ...listPermitDateProblems(input, it, entry.id),
    ],
  })
  // Registered last, because `:step` would also match the paths above.
  form('step', {
    path: `${requestRoute}/:step`,
    async load(ctx: Ctx) {
      const request = await createRecordByIdLoader(deps, permitRequests, 'edit')(ctx)
      const name = String(ctx.params.step)
      return {
        ...request,
        name,
        step: requireOwnProperty(permitSteps, name),
        it: await loadPermitCase(deps, deps.db, request),
      }
    },
    ...buildCaseStepFormOptions<PermitCase>(deps, 'permission', recordPermitStep, ({request}) => ({
      unitId: request.unitId,
    })),
    widgets: ({it}, t) => buildUnfulfilledDutyRoundDropdown(listDelayExplanationDeadlines(it), t),
    version: ({version}) => version,
  })
}

export function permitRoutes(router: Routes, deps: Deps): void {
  permitManualRoutes(router, deps)
  serveList(router, deps, permitRequestList)
  router.get(requestRoute, (ctx) => showRequest(ctx, deps))
  router.get(`${requestRoute}/papers/:paper`, (ctx) => showDocument(ctx, deps))
  formGroup<PermitManualTable>(router, deps, {
    messages: 'permission',
    keyOf: () => 'permission.receive',
    above: ({id, title}, t) => [permitListCrumb(t), {label: title, href: permitManualPath(id)}],
  })('receive', {
    path: `${permitManualPath(':id')}/request`,
    load: createRecordByIdLoader(deps, permitManuals, 'edit'),
    requireOpen({state}) {
      if (state !== 'current') throw conflict('manual.notCurrent')
    },
    fields: permitRequestFields([], null),
    adapt: ({papers}) => permitRequestFields(parseJsonStringList(papers), deps.clock.today()),
    values: () => ({receivedOn: deps.clock.today()}),
    lead: ({title}) => ({title}),
    check({papers, supplyBy, receivedOn}, manual) {
      // The citizens' manual lists the documents that a permit application needs. If it is no longer current, skip this
      // check, so that the user is told about the outdated manual instead.
      if (manual.state !== 'current') return []
      if (!papers || parseJsonStringList(manual.papers).every((document) => papers.includes(document))) return []
      if (supplyBy === null) return [buildFieldError('supplyBy', 'permission.problem.supplyBy')]
      return permitDateOrder.listProblems(deps.clock.today(), {receivedOn, supplyBy, delays: []})
    },
    run: (tx, {id}, input) => receivePermitRequest(tx, deps, id, input),
    redirect: permitRequestPath,
    created: true,
  })
  requestFormRoutes(router, deps)
}

async function showRequest(ctx: Ctx, deps: Deps): Promise<void> {
  const request = await createRecordByIdLoader(deps, permitRequests, 'read')(ctx)
  const {caller, lang} = ctx.state
  const {id, destroyedOn} = request
  if (destroyedOn) {
    const title = matterNumber(request)
    const above = [permitListCrumb(translatorFor(ctx))]
    return showDestroyedRecord(ctx, deps, {subject: permitRequestSubject, id, title, above, destroyedOn})
  }
  const [it, panels, history] = await Promise.all([
    loadPermitCase(deps, deps.db, request),
    loadRecordPanels(deps, caller, {subject: permitRequestSubject, id: request.id}, lang),
    loadTimeline(deps, caller, permitRequestSubject, request.id, lang, 20),
  ])
  const canEdit = can(caller.ability, 'edit', permitRequestSubject, request)
  const page = permitRequestPage(it, {
    keys: deps.keys,
    keeps: canEdit,
    lang,
    t: translatorFor(ctx),
  })
  show(ctx, deps, 'damrongtham/permission/show', {...page, panels, history: history.events})
}

async function showDocument(ctx: Ctx, deps: Deps): Promise<void> {
  const {id, destroyedOn} = await createRecordByIdLoader(deps, permitRequests, 'read')(ctx)
  if (destroyedOn) throw notFound()
  const form = requireOwnProperty(permitTemplates, ctx.params.paper)
  const subjectId =
    form === permitTemplates.delay
      ? (await listPermitDelays(deps.db, [id]))[Number(parseQueryParams(ctx).round) - 1]?.id
      : id
  if (!subjectId) throw notFound()
  await showIssuedDocument(ctx, deps, form, subjectId)
}
