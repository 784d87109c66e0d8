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
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {ownAuditUnit} from '../../own-unit.ts'
import {readerOf} from '../../reader.ts'
import {templateForm} from '../matrix.ts'
import {addTemplate, changeTemplate, withdrawTemplate} from './library.actions.ts'
import {libraryPage, templatePage} from './library.page.ts'
import {libraryOf, templates} from './library.store.ts'
import {libraryPath, startingRows, templatePath} from './library.ts'

const one = `${libraryPath}/:id`

/** The library of risks and controls, by subject. */
export function matrixLibraryRoutes(router: Routes, deps: Deps): void {
  router.get(libraryPath, (ctx) => showLibrary(ctx as Ctx, deps))
  formRoute(router, {
    path: `${libraryPath}/new`,
    action: libraryPath,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(one, (ctx) => showLibrary(ctx as Ctx, deps))
  formRoute(router, {
    path: `${one}/edit`,
    action: one,
    show: (ctx, formState) => showForm(ctx, deps, formState),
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

const change = changing(templateOf, templatePath, 'programme.said.')

/** The unit's row named by the address, if this reader may see it. */
async function templateOf(ctx: Ctx, deps: Deps) {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await templates.one(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

/** At the address of a row, the library opens at its subject. */
async function showLibrary(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'MatrixTemplate')) throw notFound()
  const {subject} = ctx.params.id === undefined ? queryOf(ctx) : await templateOf(ctx, deps)
  const page = libraryPage(await libraryOf(deps.db, ability, null), subject, readerOf(ctx, deps))
  show(ctx, deps, 'audit/matrix/library', page)
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  const own = ctx.params.id === undefined ? undefined : await templateOf(ctx, deps)
  if (!(own ? can(ability, 'edit', 'MatrixTemplate', own) : canSome(ability, 'edit', 'MatrixTemplate')))
    throw forbidden()
  const {like, subject = ''} = queryOf(ctx)
  const subjects = (await libraryOf(deps.db, ability, null)).inUse.map((row) => row.subject)
  const params = own ? {own, subjects} : {like: startingRows().find(({id}) => id === like), subject, subjects}
  show(ctx, deps, 'form', templatePage(params, formState, translatorFor(ctx)), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const unit = await ownAuditUnit(deps.db, ctx.state.caller.ability, 'edit', 'MatrixTemplate')
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    templatePath(await addTemplate(tx, unit.id, readForm(templateForm, ctx.state.body))),
  )
  return {location, flash: {key: 'programme.said.templateAdded'}, created: true}
}
