import {can, canSome, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {ownAuditUnit} from '../own-unit.ts'
import {readerOf} from '../reader.ts'
import {readUniversePlace} from '../universe/auditable.ts'
import {libraryPage} from './library.page.ts'
import {templatePage} from './procedure-form.page.ts'
import {addTemplate, changeTemplate, withdrawTemplate} from './procedure-template.actions.ts'
import {countTemplates, library, listTemplates, pageSize, templateSubjects} from './procedure-template.store.ts'
import {libraryPath, readLibraryFilter, templateForm} from './procedure-template.ts'

/** Runs a change on the record named by the address. */
const change = changing(templateOf, () => libraryPath, 'programme.said.')

const one = `${libraryPath}/:id`

/** The library of procedures, ordered by subject. */
export function libraryRoutes(router: Routes, deps: Deps): void {
  router.get(libraryPath, (ctx) => showLibrary(ctx as Ctx, deps))
  formRoute(router, {
    path: `${libraryPath}/new`,
    action: libraryPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  formRoute(router, {
    path: `${one}/edit`,
    action: one,
    show: (ctx, formState) => showEdit(ctx, deps, formState),
    submit: (ctx) =>
      change(ctx, deps, 'templateChanged', (tx, id) => changeTemplate(tx, id, readForm(templateForm, ctx.state.body))),
  })
  actionRoute(router, `${one}/withdrawal`, (ctx) =>
    change(ctx, deps, 'withdrawn', (tx, id) => withdrawTemplate(tx, id, true)),
  )
  actionRoute(router, `${one}/restoration`, (ctx) =>
    change(ctx, deps, 'restored', (tx, id) => withdrawTemplate(tx, id, false)),
  )
}

async function showLibrary(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'ProcedureTemplate')) throw notFound()
  const filter = readLibraryFilter(ctx.query)
  const after = readUniversePlace(ctx.query)
  const page = libraryPage(
    {
      filter,
      onFirst: after === null,
      rows: await listTemplates(deps.db, ability, filter, {after, limit: pageSize + 1}),
      subjects: await templateSubjects(deps.db, ability, filter.withdrawn),
      total: await countTemplates(deps.db, ability, filter),
    },
    readerOf(ctx, deps),
  )
  show(ctx, deps, 'audit/procedure/index', page)
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  if (!canSome(ctx.state.caller.ability, 'edit', 'ProcedureTemplate')) throw forbidden()
  show(ctx, deps, 'form', templatePage(null, formState, translatorFor(ctx)), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'edit', 'ProcedureTemplate')
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    await addTemplate(tx, unit.id, readForm(templateForm, ctx.state.body))
    return libraryPath
  })
  return {location, flash: {key: 'programme.said.templateAdded'}, created: true}
}

/** The template named by the address, if this reader may see it. */
async function templateOf(ctx: Ctx, deps: Deps) {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await library.one(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

async function showEdit(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const row = await templateOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'edit', 'ProcedureTemplate', row)) throw forbidden()
  show(ctx, deps, 'form', templatePage(row, formState, translatorFor(ctx)), formState.status)
}
