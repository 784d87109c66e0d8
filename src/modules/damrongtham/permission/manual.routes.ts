import {can, canSome, type Deps, type Translate} from '#core'
import {notFound} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {serveList} from '#services/lists'
import {compareThaiText} from '#thai'
import {
  type Ctx,
  confirmButton,
  createRecordByIdLoader,
  formGroup,
  pageHead,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {publishPermitManual, reviseManual, withdrawPermitManual} from './permission.actions.ts'
import {manualFields} from './permission.fields.ts'
import {permitManualList} from './permission.list.ts'
import {buildPermitManualViewModel, permitListCrumb} from './permission.page.ts'
import {listCurrentPermitManuals, listPermitManualEditions, permitManuals} from './permission.store.ts'
import {
  manualBadge,
  manualsPath,
  parseJsonStringList,
  permitManualPath,
  permitManualSubject,
  publicManualsPath,
} from './permission.ts'
import type {PermitManualTable} from './tables.ts'

const manualCrumbs = (t: Translate) => [permitListCrumb(t), {label: t('manual.many'), href: manualsPath}]
const byTitle = (one: PermitManualTable, other: PermitManualTable) => compareThaiText(one.title, other.title)

export function permitManualRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, permitManualList)
  const form = formGroup(router, deps, {
    messages: 'manual',
    above: (_, t) => manualCrumbs(t),
    flashOf: () => 'manual.said.published',
  })
  const editable = createRecordByIdLoader(deps, permitManuals, 'edit')
  function requireKeeper({state}: Ctx): void {
    if (!canSome(state.caller.ability, 'edit', permitManualSubject)) throw notFound()
  }
  const shared = {
    fields: manualFields,
    widgets: async () => ({
      agency: {suggestions: [...(await unitDirectory(deps.db)).values()].map(({label}) => label)},
    }),
    redirect: permitManualPath,
    created: true,
  } as const
  const formLabels = (title: string, t: Translate) => ({
    title: t(title),
    lead: t('manual.formLead'),
    verb: t('manual.publish'),
  })
  form('new', {
    path: `${manualsPath}/new`,
    load: requireKeeper,
    ...shared,
    page: (_, t) => formLabels('manual.add', t),
    run: (tx, _, input) => publishPermitManual(tx, input),
  })
  form('edition', {
    path: `${permitManualPath(':id')}/edition`,
    load(ctx) {
      requireKeeper(ctx)
      return editable(ctx)
    },
    ...shared,
    values: (old) => ({
      ...old,
      steps: parseJsonStringList(old.steps).join('\n'),
      papers: parseJsonStringList(old.papers).join('\n'),
    }),
    page: ({id}, t) => ({...formLabels('manual.revise', t), back: permitManualPath(id)}),
    run: (tx, {id}, input) => reviseManual(tx, id, input),
  })
  router.get(permitManualPath(':id'), (ctx) => showManual(ctx, deps))
  form('withdrawal', {
    postTo: `${permitManualPath(':id')}/withdrawal`,
    load: editable,
    run: (tx, {id}) => withdrawPermitManual(tx, id),
    redirect: (_, {id}) => permitManualPath(id),
    flash: 'manual.said.withdrawn',
  })
}

/** Registers the list of citizens' manuals in the centre's public portal. */
export function publicManualRoutes(router: Routes, deps: Deps): void {
  router.get(publicManualsPath, async (ctx) => {
    const t = translatorFor(ctx)
    const all = (await listCurrentPermitManuals(deps.db))
      .sort(byTitle)
      .map((manual) => buildPermitManualViewModel(manual, t))
    show(ctx, deps, 'damrongtham/permission/public', {title: t('manual.many'), crumbs: [], manuals: all})
  })
}

async function showManual(ctx: Ctx, deps: Deps): Promise<void> {
  const manual = await createRecordByIdLoader(deps, permitManuals, 'read')(ctx)
  const t = translatorFor(ctx)
  const path = permitManualPath(manual.id)
  const canEdit = can(ctx.state.caller.ability, 'edit', permitManualSubject, manual)
  const acceptsRequests = canEdit && manual.state === 'current'
  const withdrawal = {action: `${path}/withdrawal`, label: t('manual.withdraw'), what: t('manual.withdrawWhat')}
  const editions = await listPermitManualEditions(deps.db, manual.firstId ?? manual.id)
  show(ctx, deps, 'damrongtham/permission/manual', {
    ...buildPermitManualViewModel(manual, t),
    ...pageHead(manual.title, ...manualCrumbs(t)),
    badge: manualBadge(manual, t),
    receive: acceptsRequests ? `${path}/request` : null,
    revise: canEdit && manual.state !== 'replaced' ? `${path}/edition` : null,
    withdraw: acceptsRequests ? confirmButton(withdrawal, t) : null,
    everybody: publicManualsPath,
    editions: editions.map(({id, edition, publishedOn, recordedByName}) => ({
      label: t('manual.published', {edition, day: publishedOn}),
      href: id === manual.id ? null : permitManualPath(id),
      by: recordedByName,
    })),
  })
}
