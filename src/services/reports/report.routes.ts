import {z} from 'zod'
import {can, type Deps, hasOfficeRole, roles} from '#core'
import {invalidField, notFound, orNotFound} from '#lib'
import {readyReportPath, reportAreas, reportsPath, savedViewPath, savedViews, saveViewPath} from '#services/lists'
import {findNationalIds} from '#thai'
import {
  type Ctx,
  createRecordByIdLoader,
  field,
  formGroup,
  type PageRouteRegistrar,
  pageHead,
  parseFields,
  parseQueryParams,
  show,
  translatorFor,
  withdrawalForm,
  withQuery,
} from '#web'
import {canOpenView, findReadyReportPath, listAllowedReports, loadReportedLists, namedReportPath} from './reports.ts'
import {changeSavedView, savedViewWithdrawal, saveView} from './saved-view.actions.ts'
import {listSavedViews} from './saved-view.store.ts'

function requireOfficeRole({state: {caller}}: Ctx) {
  if (!hasOfficeRole(caller.actor)) throw notFound()
  return caller
}

async function loadReportsPage(ctx: Ctx, deps: Deps) {
  const caller = requireOfficeRole(ctx)
  const t = translatorFor(ctx)
  const lists = await loadReportedLists(deps, caller)
  const saved = []
  for (const view of await listSavedViews(deps.db, caller.ability)) {
    const list = lists.find(({path}) => path === view.path)
    const isOwn = can(caller.ability, 'edit', 'SavedList', view)
    if (!isOwn && !(list && (await canOpenView(deps, ctx.state, list, view.query)))) continue
    const shared = view.sharedWith && t('savedList.shared', {role: t(`role.${view.sharedWith}`)})
    saved.push({
      name: view.name,
      href: savedViewPath(view),
      about: [list && t(list.title), shared, !isOwn && view.ownerName].filter(Boolean).join(' · '),
      edit: isOwn ? `${reportsPath}/${view.id}` : null,
      removal: isOwn ? `${reportsPath}/${view.id}/removal` : null,
    })
  }
  return {
    ...pageHead(t('reports.many')),
    saved,
    areas: reportAreas.flatMap((area) => {
      const own = lists
        .filter((list) => list.area === area)
        .map((list) => ({
          label: t(list.title),
          href: list.path,
          reports: listAllowedReports(list, caller).map((report) => ({
            label: t(report.title),
            href: readyReportPath(list, report),
          })),
        }))
      const groups = own.filter(({reports}) => reports.length > 0)
      const otherLists = own.filter(({reports}) => reports.length === 0)
      return groups.length > 0 ? {title: t(`layout.group.${area}`), groups, otherLists} : []
    }),
  }
}

const addressFields = {
  path: field.hidden(z.string().max(200).default('')),
  query: field.hidden(z.string().max(4000).default('')),
}

const fields = {
  name: field.text(120),
  sharedWith: field.select(
    roles.filter((role) => hasOfficeRole({grants: [{role}]})),
    'role',
    {optional: true, blank: 'savedList.private', help: true},
  ),
}

/** @throws Refusal not-found if the address is not that of a list which the user may open */
async function requireListAddress(ctx: Ctx, deps: Deps) {
  const typed = parseFields(addressFields, ctx.method === 'POST' ? ctx.state.body : parseQueryParams(ctx))
  const lists = await loadReportedLists(deps, requireOfficeRole(ctx))
  if (typed.path !== '' && !lists.some(({path}) => path === typed.path)) throw notFound()
  const parameters = Object.entries(parseQueryParams({querystring: typed.query}))
  return {path: typed.path, query: withQuery('', parameters).slice(1), values: parameters.map(([, value]) => value)}
}

export const reportRoutes: PageRouteRegistrar = (router, deps) => {
  router.get(reportsPath, async (ctx) => show(ctx, deps, 'reports/index', await loadReportsPage(ctx, deps)))
  router.get(namedReportPath(':title'), async (ctx) => {
    ctx.status = 303
    ctx.redirect(orNotFound(await findReadyReportPath(deps, ctx.state.caller, String(ctx.params.title))))
  })
  const form = formGroup(router, deps, {
    messages: 'savedList',
    above: (_, t) => [{label: t('reports.many'), href: reportsPath}],
  })
  form('add', {
    path: saveViewPath,
    load: (ctx) => requireListAddress(ctx, deps),
    elsewhere: ({path}) => (path === '' ? reportsPath : null),
    fields: {...addressFields, ...fields},
    page: ({path, query}) => ({
      back: query ? `${path}?${query}` : path,
      hidden: Object.entries({path, query}).map(([name, value]) => ({name, value})),
    }),
    async run(tx, {path, query, values}, {name, sharedWith}) {
      if (path === '') throw notFound()
      // The register keeps national IDs encrypted, and a saved address would not be.
      if (values.some((value) => findNationalIds(value).length > 0))
        throw invalidField('name', 'savedList.hasNationalId')
      return savedViewPath({id: await saveView(tx, {name, path, query, sharedWith}), path, query})
    },
    redirect: (address) => address,
    created: true,
  })
  const load = createRecordByIdLoader(deps, savedViews, 'edit')
  form('edit', {
    path: `${reportsPath}/:id`,
    load,
    fields,
    values: (view) => view,
    run: (tx, {id}, input) => changeSavedView(tx, id, input),
    redirect: () => reportsPath,
  })
  form('removal', {
    path: `${reportsPath}/:id/removal`,
    load,
    ...withdrawalForm(deps, savedViewWithdrawal),
    fields: {},
    redirect: () => reportsPath,
  })
}
