import {can, canSome, type Deps, type Reader, type Translate} from '#core'
import {conflict, idPattern, notFound, orNotFound} from '#lib'
import {roundField, roundWidget} from '#modules/compliance'
import {showDestroyed} from '#services/disposal'
import {showIssued} from '#services/documents'
import {timelineFor} from '#services/history'
import {listRoutes} from '#services/lists'
import {formatDay} from '#thai'
import {
  type Ctx,
  correctionForm,
  field,
  formGroup,
  listPage,
  loadById,
  pageHead,
  pagerOf,
  panelsOf,
  queryOf,
  type Routes,
  show,
  translatorFor,
  withdrawalForm,
  withQuery,
} from '#web'
import {problemAt} from '#web/fields'
import {
  correctionPaths,
  named,
  orderProblems,
  stepChoice,
  stepConsequences,
  stepForm,
  stepWithdrawalFields,
} from '../counter/step.ts'
import {correctionPage} from '../desk/matter-form.ts'
import {matterNumber} from '../matter/matter.ts'
import {explanationRounds} from './explanations.ts'
import {manualRoutes} from './manual.routes.ts'
import {
  caseOf,
  delayCorrection,
  receiveRequest,
  requestCorrection,
  requestStepWithdrawal,
  stepsTaken,
  takeRequestStep,
} from './permission.actions.ts'
import {delayCorrectionFields, requestCorrectionFields, requestFields} from './permission.fields.ts'
import {requestPage, tabsOf, topCrumb} from './permission.page.ts'
import {requestTemplates} from './permission.papers.ts'
import {requestSteps} from './permission.steps.ts'
import {delaysOf, manuals, requestOf, requests, requestsListed} from './permission.store.ts'
import {
  type Case,
  delayCorrectionPath,
  duesOfRequest,
  listIn,
  manualPath,
  manualsPath,
  requestBadge,
  requestPath,
  requestSubject,
  requestsPath,
} from './permission.ts'
import type {ManualTable, RequestTable} from './tables.ts'

const one = requestPath(':id')
const pageSize = 50

function requestFormRoutes(router: Routes, deps: Deps): void {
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
  const paths = correctionPaths(one)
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
      const entry = orNotFound(request.it.delays.find(({id}) => id === ctx.params.delay))
      return {...request, entry, at: request.it.delays.indexOf(entry)}
    },
    ...shared,
    ...correctionForm(deps, delayCorrection),
    fields: delayCorrectionFields,
    // If the submitted correction omits `roundCountsFrom`, the stored value is kept.
    adapt: ({entry}, {method, state}) =>
      method === 'POST' && state.body.roundCountsFrom === undefined
        ? {
            roundCountsFrom: field.parsedBy(
              roundField,
              roundField.schema.transform(() => entry.roundCountsFrom),
            ),
          }
        : {},
    widgets({it, entry}, t) {
      const otherLetters = it.delays.filter(({id}) => id !== entry.id)
      return roundWidget(explanationRounds({...it, delays: otherLetters}), t, entry.roundCountsFrom)
    },
    check: ({explainedOn}, {it: {request, delays, today}, at}) =>
      orderProblems([
        delays[at - 1]?.explainedOn ?? request.completeOn,
        ['explainedOn', explainedOn],
        delays[at + 1]?.explainedOn ?? request.decidedOn ?? today,
      ]),
  })
  // Registered last, because `:step` would also match the paths above.
  form('step', {
    path: `${one}/:step`,
    async load(ctx: Ctx) {
      const request = await loadById(deps, requests, 'edit')(ctx)
      const name = String(ctx.params.step)
      return {...request, name, step: named(requestSteps, name), it: await caseOf(deps, deps.db, request)}
    },
    ...stepForm<Case>(deps, 'permission', takeRequestStep),
    widgets: ({it}, t) => roundWidget(explanationRounds(it), t),
    version: ({version}) => version,
  })
}

export function permissionRoutes(router: Routes, deps: Deps): void {
  manualRoutes(router, deps)
  listRoutes(router, deps, {path: requestsPath, page: (ctx) => loadList(ctx, deps)})
  router.get(one, (ctx) => showRequest(ctx, deps))
  router.get(`${one}/papers/:paper`, (ctx) => showDocument(ctx, deps))
  formGroup<ManualTable>(router, deps, {
    messages: 'permission',
    keyOf: () => 'permission.receive',
    above: ({id, title}, t) => [topCrumb(t), {label: title, href: manualPath(id)}],
  })('receive', {
    path: `${manualPath(':id')}/request`,
    load: loadById(deps, manuals, 'edit'),
    requireOpen({state}) {
      if (state !== 'current') throw conflict('manual.notCurrent')
    },
    fields: requestFields([], null),
    adapt: ({papers}) => requestFields(listIn(papers), deps.clock.today()),
    values: () => ({receivedOn: deps.clock.today()}),
    lead: ({title}) => ({title}),
    check({papers, supplyBy, receivedOn}, manual) {
      // Skip validation for a manual that is no longer current, so that the request is rejected for that reason
      // instead.
      if (manual.state !== 'current') return []
      if (!papers || listIn(manual.papers).every((document) => papers.includes(document))) return []
      if (supplyBy === null) return [problemAt('supplyBy', 'permission.problem.supplyBy')]
      return supplyBy && receivedOn && supplyBy < receivedOn
        ? [problemAt('supplyBy', 'counter.notBefore', {day: receivedOn})]
        : []
    },
    run: (tx, {id}, input) => receiveRequest(tx, deps, id, input),
    redirect: requestPath,
    created: true,
  })
  requestFormRoutes(router, deps)
}

async function loadList(ctx: Ctx, deps: Deps) {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const query = queryOf(ctx)
  const today = deps.clock.today()
  if (!canSome(caller.ability, 'read', requestSubject)) throw notFound()
  const tab = query.ended === 'yes' ? 'ended' : 'open'
  const before = idPattern.test(query.before ?? '') ? String(query.before) : null
  const rows = await requestsListed(deps.db, caller.ability, tab === 'ended', before, pageSize + 1)
  const items = rows.slice(0, pageSize).map((row) => ({
    href: requestPath(row.id),
    name: `${matterNumber(row)} ${row.applicant}`,
    under: row.title,
    received: formatDay(row.receivedOn, lang, 'short'),
    due: row.dueOn && formatDay(row.dueOn, lang, 'short'),
    badge: requestBadge(row, today, t),
  }))
  const filter = {ended: tab === 'ended' ? 'yes' : null}
  const next = rows.length > pageSize ? withQuery(requestsPath, {...filter, before: rows[pageSize - 1]?.id}) : null
  const place = {
    ...pageHead(t('permission.many')),
    lead: t(`permission.lead.${tab}`),
    add: canSome(caller.ability, 'edit', requestSubject) ? manualsPath : null,
    addLabel: t('permission.receive.title'),
    ...tabsOf(tab, t),
    pager: pagerOf(before && withQuery(requestsPath, filter), next),
    empty: {why: t('permission.none'), todo: null, action: null},
  }
  return listPage(
    place,
    'permission.one',
    items,
    [
      {label: 'permission.field.receivedOn', of: (it) => it.received, as: 'nowrap'},
      {label: 'permission.field.dueOn', of: (it) => it.due, as: 'nowrap'},
      {label: 'permission.field.state', of: (it) => it.badge},
    ],
    t,
  )
}

async function showRequest(ctx: Ctx, deps: Deps): Promise<void> {
  const request = await loadById(deps, requests, 'read')(ctx)
  const {caller, lang} = ctx.state
  const {id, destroyedOn} = request
  if (destroyedOn) {
    const title = matterNumber(request)
    const above = [topCrumb(translatorFor(ctx))]
    return showDestroyed(ctx, deps, {subject: requestSubject, id, title, above, destroyedOn})
  }
  const [it, panels, history] = await Promise.all([
    caseOf(deps, deps.db, request),
    panelsOf(deps, caller, {subject: requestSubject, id: request.id}, lang),
    timelineFor(deps, caller, requestSubject, request.id, lang, 20),
  ])
  const canEdit = can(caller.ability, 'edit', requestSubject, request)
  const page = requestPage(it, {
    keys: caller.actor.token ? null : deps.keys,
    keeps: canEdit,
    lang,
    t: translatorFor(ctx),
  })
  show(ctx, deps, 'damrongtham/permission/show', {...page, panels, history: history.events})
}

async function showDocument(ctx: Ctx, deps: Deps): Promise<void> {
  const {id, destroyedOn} = await loadById(deps, requests, 'read')(ctx)
  if (destroyedOn) throw notFound()
  const form = named(requestTemplates, ctx.params.paper)
  const subjectId =
    form === requestTemplates.delay ? (await delaysOf(deps.db, [id]))[Number(queryOf(ctx).round) - 1]?.id : id
  if (!subjectId) throw notFound()
  await showIssued(ctx, deps, form, subjectId)
}
