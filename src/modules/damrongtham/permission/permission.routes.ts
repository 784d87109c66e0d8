import {type Action, can, canSome, type Deps, transact} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {showDestroyed} from '#services/disposal'
import {showIssued} from '#services/documents'
import {timelineFor} from '#services/history'
import {formatDay} from '#thai'
import {
  type Ctx,
  callerOf,
  changing,
  type FormState,
  formPage,
  formRoute,
  listPage,
  panelsOf,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {named, stepPage, typedDay} from '../counter/step.ts'
import {matterNumber} from '../matter/matter.ts'
import {manualRoutes, openManual} from './manual.routes.ts'
import {caseOf, receiveRequest, takeRequestStep} from './permission.actions.ts'
import {requestPage, tabsOf, topCrumb} from './permission.page.ts'
import {requestPapers} from './permission.papers.ts'
import {asOptions, field, requestSteps} from './permission.steps.ts'
import {delaysOf, requests, requestsListed} from './permission.store.ts'
import {manualPath, manualsPath, requestBadge, requestPath, requestSubject, requestsPath} from './permission.ts'

const one = requestPath(':id')
const pageSize = 50

async function openRequest(ctx: Ctx, {db}: Deps, action: Action<'PermissionRequest'> = 'read') {
  const {ability} = ctx.state.caller
  const request = await requests.one(db, ability, String(ctx.params.id))
  if (!request) throw notFound()
  if (!can(ability, action, requestSubject, request)) throw forbidden()
  return request
}

const changeRequest = changing(openRequest, requestPath)

export function permissionRoutes(router: Routes, deps: Deps): void {
  manualRoutes(router, deps)
  router.get(requestsPath, (ctx) => showList(ctx, deps))
  router.get(one, (ctx) => showRequest(ctx, deps))
  router.get(`${one}/papers/:paper`, (ctx) => showPaper(ctx, deps))
  formRoute(router, {
    path: `${manualPath(':id')}/request`,
    show: (ctx, formState) => showCounter(ctx, deps, formState),
    async submit(ctx) {
      const location = await transact(deps, callerOf(ctx), async (tx) =>
        requestPath(await receiveRequest(tx, deps, String(ctx.params.id), ctx.state.body)),
      )
      return {location, flash: {key: 'permission.receive.said'}, created: true}
    },
  })
  formRoute(router, {
    path: `${one}/:step`,
    async show(ctx, formState) {
      const request = await openRequest(ctx, deps, 'edit')
      const name = String(ctx.params.step)
      const t = translatorFor(ctx)
      const back = requestPath(request.id)
      const above = [topCrumb(t), {label: matterNumber(request), href: back}]
      const place = {words: 'permission', name, above, action: `${back}/${name}`, back, version: request.version}
      const it = await caseOf(deps, deps.db, request)
      show(ctx, deps, 'form', stepPage(named(requestSteps, name), it, place, formState, t), formState.status)
    },
    submit(ctx) {
      const name = String(ctx.params.step)
      return changeRequest(ctx, deps, `permission.step.${name}.said`, (tx, id) =>
        takeRequestStep(tx, deps, id, name, ctx.state.body),
      )
    },
  })
}

async function showList(ctx: Ctx, deps: Deps): Promise<void> {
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
  const first = tab === 'ended' ? `${requestsPath}?ended=yes` : requestsPath
  const next = rows.length > pageSize ? `${first}${tab === 'ended' ? '&' : '?'}before=${rows[pageSize - 1]?.id}` : null
  const place = {
    title: t('permission.many'),
    crumbs: [{label: t('permission.many'), href: null}],
    lead: t(`permission.lead.${tab}`),
    add: canSome(caller.ability, 'edit', requestSubject) ? manualsPath : null,
    addLabel: t('permission.receive.title'),
    ...tabsOf(tab, t),
    pager: {more: next !== null || before !== null, first: before && first, next},
    empty: {why: t('permission.none'), todo: null, action: null},
  }
  const page = listPage(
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
  show(ctx, deps, 'list', page)
}

async function showCounter(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const manual = await openManual(ctx, deps, 'edit')
  const t = translatorFor(ctx)
  if (manual.state !== 'current' && formState.values === null) throw conflict('manual.notCurrent')
  const back = manualPath(manual.id)
  const place = {
    title: t('permission.receive.title'),
    above: [topCrumb(t), {label: manual.title, href: back}],
    lead: t('permission.receive.lead', {title: manual.title}),
    verb: t('permission.receive.submit'),
    action: `${back}/request`,
    back,
  }
  const fields = [
    field('applicant', 'text', {max: 240}),
    field('contact', 'textarea', {max: 500, rows: 2, help: true}),
    field('receivedOn', 'date'),
    field('papers', 'checkboxes', {options: asOptions(manual.papers), help: true}),
    field('supplyBy', 'date', {optional: true, help: true}),
  ]
  show(
    ctx,
    deps,
    'form',
    formPage(place, fields, formState, t, {receivedOn: typedDay(deps.clock.today())}),
    formState.status,
  )
}

async function showRequest(ctx: Ctx, deps: Deps): Promise<void> {
  const request = await openRequest(ctx, deps)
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
  const keeps = can(caller.ability, 'edit', requestSubject, request)
  const page = requestPage(it, {keys: caller.actor.token ? null : deps.keys, keeps, lang, t: translatorFor(ctx)})
  show(ctx, deps, 'damrongtham/permission/show', {...page, panels, history: history.events})
}

async function showPaper(ctx: Ctx, deps: Deps): Promise<void> {
  const {id, destroyedOn} = await openRequest(ctx, deps)
  if (destroyedOn) throw notFound()
  const form = named(requestPapers, ctx.params.paper)
  const subjectId =
    form === requestPapers.delay ? (await delaysOf(deps.db, [id]))[Number(queryOf(ctx).round) - 1]?.id : id
  if (!subjectId) throw notFound()
  await showIssued(ctx, deps, form, subjectId)
}
