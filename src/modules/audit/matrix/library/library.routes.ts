import {can, canSome, inWork, type Parts} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  type Done,
  formRoute,
  type Given,
  queryOf,
  type Routes,
  show,
  wordsFor,
} from '#web'
import {readForm} from '#web/fields'
import {ownAuditUnit} from '../../own-unit.ts'
import {readerOf} from '../../reader.ts'
import {templateForm} from '../matrix.ts'
import {addTemplate, changeTemplate, withdrawTemplate} from './library.actions.ts'
import {libraryPage, templatePage} from './library.page.ts'
import {libraryOf, templates} from './library.store.ts'
import {libraryAddress, startingRows, templateAddress} from './library.ts'

const one = `${libraryAddress}/:id`

/** The library of risks and controls, by subject. */
export function matrixLibraryRoutes(router: Routes, parts: Parts): void {
  router.get(libraryAddress, (ctx) => showLibrary(ctx as Ctx, parts))
  formRoute(router, {
    path: `${libraryAddress}/new`,
    action: libraryAddress,
    show: (ctx, given) => showForm(ctx, parts, given),
    submit: (ctx) => submitNew(ctx, parts),
  })
  router.get(one, (ctx) => showLibrary(ctx as Ctx, parts))
  formRoute(router, {
    path: `${one}/edit`,
    action: one,
    show: (ctx, given) => showForm(ctx, parts, given),
    submit: (ctx) =>
      change(ctx, parts, 'templateChanged', (work, id) =>
        changeTemplate(work, id, readForm(templateForm, ctx.state.body)),
      ),
  })
  actionRoute(router, `${one}/withdrawal`, (ctx) =>
    change(ctx, parts, 'withdrawn', (work, id) => withdrawTemplate(work, id, true)),
  )
  actionRoute(router, `${one}/restoration`, (ctx) =>
    change(ctx, parts, 'restored', (work, id) => withdrawTemplate(work, id, false)),
  )
}

const change = changing(templateOf, templateAddress, 'programme.said.')

/** The unit's row named by the address, if this reader may see it. */
async function templateOf(ctx: Ctx, parts: Parts) {
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await templates.one(parts.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

/** At the address of a row, the library opens at its subject. */
async function showLibrary(ctx: Ctx, parts: Parts): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'MatrixTemplate')) throw notFound()
  const {subject} = ctx.params.id === undefined ? queryOf(ctx) : await templateOf(ctx, parts)
  const page = libraryPage(await libraryOf(parts.db, ability, null), subject, readerOf(ctx, parts))
  show(ctx, parts, 'audit/matrix/library', page)
}

async function showForm(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const {ability} = ctx.state.caller
  const own = ctx.params.id === undefined ? undefined : await templateOf(ctx, parts)
  if (!(own ? can(ability, 'keep', 'MatrixTemplate', own) : canSome(ability, 'keep', 'MatrixTemplate')))
    throw forbidden()
  const {like, subject = ''} = queryOf(ctx)
  const subjects = (await libraryOf(parts.db, ability, null)).inUse.map((row) => row.subject)
  const asked = own ? {own, subjects} : {like: startingRows().find(({id}) => id === like), subject, subjects}
  show(ctx, parts, 'form', templatePage(asked, given, wordsFor(ctx)), given.status)
}

async function submitNew(ctx: Ctx, parts: Parts): Promise<Done> {
  const unit = await ownAuditUnit(parts.db, ctx.state.caller.ability, 'keep', 'MatrixTemplate')
  const location = await inWork(parts, callerOf(ctx), async (work) =>
    templateAddress(await addTemplate(work, unit.id, readForm(templateForm, ctx.state.body))),
  )
  return {location, said: {key: 'programme.said.templateAdded'}, created: true}
}
