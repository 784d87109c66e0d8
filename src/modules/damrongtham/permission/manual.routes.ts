import {type Action, can, canSome, type Deps, type Translate, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {directoryFor} from '#modules/personnel'
import {formatBaht, inThaiOrder} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  confirmButton,
  type FormState,
  fieldsIn,
  formPage,
  formRoute,
  listPage,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {publishManual, reviseManual, withdrawManual} from './manual.actions.ts'
import {feeOf, manualModel, tabsOf, topCrumb} from './permission.page.ts'
import {currentManuals, editionsOf, manuals} from './permission.store.ts'
import {listIn, manualPath, manualSubject, manualsPath, publicManualsPath} from './permission.ts'
import type {ManualTable} from './tables.ts'

const field = fieldsIn('manual')
const above = (t: Translate) => [topCrumb(t), {label: t('manual.many'), href: manualsPath}]
const byTitle = (one: ManualTable, other: ManualTable) => inThaiOrder(one.title, other.title)
const badgeOf = ({state}: ManualTable, t: Translate) => ({
  tone: state === 'current' ? 'good' : 'neutral',
  label: t(`manual.state.${state}`),
})

export async function openManual(
  ctx: Ctx,
  {db}: Deps,
  action: Action<'PermissionManual'> = 'read',
): Promise<ManualTable> {
  const {ability} = ctx.state.caller
  const manual = await manuals.one(db, ability, String(ctx.params.id))
  if (!manual) throw notFound()
  if (!can(ability, action, manualSubject, manual)) throw forbidden()
  return manual
}

export function manualRoutes(router: Routes, deps: Deps): void {
  router.get(manualsPath, (ctx) => showList(ctx, deps))
  for (const path of [`${manualsPath}/new`, `${manualPath(':id')}/edition`])
    formRoute(router, {
      path,
      show: (ctx, formState) => showForm(ctx, deps, formState),
      async submit(ctx) {
        const {id} = ctx.params
        const {body, caller} = ctx.state
        if (!canSome(caller.ability, 'edit', manualSubject)) throw notFound()
        const location = await transact(deps, callerOf(ctx), async (tx) =>
          manualPath(await (id === undefined ? publishManual(tx, body) : reviseManual(tx, id, body))),
        )
        return {location, flash: {key: 'manual.said.published'}, created: true}
      },
    })
  router.get(manualPath(':id'), (ctx) => showManual(ctx, deps))
  actionRoute(router, `${manualPath(':id')}/withdrawal`, (ctx) =>
    changing(openManual, manualPath)(ctx, deps, 'manual.said.withdrawn', withdrawManual),
  )
}

/** In the centre's public portal. */
export function publicManualRoutes(router: Routes, deps: Deps): void {
  router.get(publicManualsPath, async (ctx) => {
    const t = translatorFor(ctx)
    const all = (await currentManuals(deps.db)).sort(byTitle).map((manual) => manualModel(manual, t))
    show(ctx, deps, 'damrongtham/permission/public', {title: t('manual.many'), crumbs: [], manuals: all})
  })
}

async function showList(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  if (!canSome(ability, 'read', manualSubject)) throw notFound()
  const rows = await manuals.all(deps.db, ability).where('state', '<>', 'replaced').execute()
  const items = rows.sort(byTitle).map((row) => ({
    href: manualPath(row.id),
    name: row.title,
    under: row.agency,
    days: String(row.days),
    fee: feeOf(row, t),
    badge: badgeOf(row, t),
  }))
  const keeps = canSome(ability, 'edit', manualSubject)
  const place = {
    title: t('manual.many'),
    crumbs: [topCrumb(t), {label: t('manual.many'), href: null}],
    ...(keeps && {lead: t('manual.lead'), add: `${manualsPath}/new`, addLabel: t('manual.add')}),
    ...tabsOf('manuals', t),
    empty: {why: t('manual.none'), todo: null, action: null},
  }
  const page = listPage(
    place,
    'manual.field.title',
    items,
    [
      {label: 'manual.field.days', of: (it) => it.days, as: 'number'},
      {label: 'manual.field.fee', of: (it) => it.fee, as: 'number'},
      {label: 'manual.field.state', of: (it) => it.badge},
    ],
    t,
  )
  show(ctx, deps, 'list', page)
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  if (!canSome(ability, 'edit', manualSubject)) throw notFound()
  const old = ctx.params.id === undefined ? null : await openManual(ctx, deps, 'edit')
  const agencies = [...(await directoryFor(deps.db, ability)).values()].map(({label}) => label)
  const fields = [
    field('title', 'text', {max: 240}),
    field('agency', 'text', {max: 240, suggestions: agencies}),
    field('steps', 'textarea', {rows: 5, help: true}),
    field('papers', 'textarea', {rows: 5, help: true}),
    field('days', 'number', {help: true}),
    field('fee', 'money', {help: true}),
  ]
  const place = {
    title: t(old ? 'manual.revise' : 'manual.add'),
    above: above(t),
    lead: t('manual.formLead'),
    verb: t('manual.publish'),
    action: old ? `${manualPath(old.id)}/edition` : `${manualsPath}/new`,
    back: old ? manualPath(old.id) : manualsPath,
  }
  const values = old && {
    title: old.title,
    agency: old.agency,
    steps: listIn(old.steps).join('\n'),
    papers: listIn(old.papers).join('\n'),
    days: String(old.days),
    fee: formatBaht(old.fee),
  }
  show(ctx, deps, 'form', formPage(place, fields, formState, t, values), formState.status)
}

async function showManual(ctx: Ctx, deps: Deps): Promise<void> {
  const manual = await openManual(ctx, deps)
  const t = translatorFor(ctx)
  const path = manualPath(manual.id)
  const keeps = can(ctx.state.caller.ability, 'edit', manualSubject, manual)
  const takes = keeps && manual.state === 'current'
  const withdrawal = {action: `${path}/withdrawal`, label: t('manual.withdraw'), what: t('manual.withdrawWhat')}
  const editions = await editionsOf(deps.db, manual.firstId ?? manual.id)
  show(ctx, deps, 'damrongtham/permission/manual', {
    ...manualModel(manual, t),
    title: manual.title,
    crumbs: [...above(t), {label: manual.title, href: null}],
    badge: badgeOf(manual, t),
    receive: takes ? `${path}/request` : null,
    revise: keeps && manual.state !== 'replaced' ? `${path}/edition` : null,
    withdraw: takes ? confirmButton(withdrawal, t) : null,
    everybody: publicManualsPath,
    editions: editions.map(({id, edition, publishedOn, recordedByName}) => ({
      label: t('manual.published', {edition, day: publishedOn}),
      href: id === manual.id ? null : manualPath(id),
      by: recordedByName,
    })),
  })
}
