import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {listRoutes} from '#services/lists'
import {type Ctx, formGroup, loadById, type Routes, readerOf} from '#web'
import {loadOwnUnit} from '../../load-own-unit.ts'
import {ownAuditUnit} from '../../own-unit.ts'
import {readUniversePlace} from '../../planning/universe/auditable.ts'
import {libraryPage} from './library.page.ts'
import {templateFields} from './procedure.fields.ts'
import {addTemplate, changeTemplate, withdrawTemplate} from './procedure-template.actions.ts'
import {countTemplates, library, listTemplates, pageSize, templateSubjects} from './procedure-template.store.ts'
import {libraryPath, readLibraryFilter} from './procedure-template.ts'

const one = `${libraryPath}/:id`

/** The library of procedures, ordered by subject. */
export function libraryRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: libraryPath, view: 'audit/procedure/index', page: (ctx) => loadLibrary(ctx, deps)})
  const form = formGroup(router, deps, {
    messages: 'programme',
    above: (_, t) => [{label: t('programme.library.title'), href: libraryPath}],
  })
  const load = loadById(deps, library, 'edit')
  form('newTemplate', {
    path: `${libraryPath}/new`,
    postTo: libraryPath,
    load: loadOwnUnit(deps, 'edit', 'ProcedureTemplate'),
    fields: templateFields,
    version: () => 0,
    run: async (tx, _, input) =>
      addTemplate(tx, (await ownAuditUnit(tx.db, tx.ability, 'edit', 'ProcedureTemplate')).id, input),
    flash: 'programme.said.templateAdded',
    created: true,
  })
  form('editTemplate', {
    path: `${one}/edit`,
    postTo: one,
    load,
    fields: templateFields,
    merges: true,
    values: (row) => row,
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => changeTemplate(tx, id, {...input, version}),
    flash: 'programme.said.templateChanged',
  })
  form('withdraw', {
    postTo: `${one}/withdrawal`,
    load,
    run: (tx, {id}) => withdrawTemplate(tx, id, true),
    flash: 'programme.said.withdrawn',
  })
  form('restore', {
    postTo: `${one}/restoration`,
    load,
    run: (tx, {id}) => withdrawTemplate(tx, id, false),
    flash: 'programme.said.restored',
  })
}

async function loadLibrary(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'ProcedureTemplate')) throw notFound()
  const filter = readLibraryFilter(ctx.query)
  const after = readUniversePlace(ctx.query)
  return libraryPage(
    {
      filter,
      onFirst: after === null,
      rows: await listTemplates(deps.db, ability, filter, {after, limit: pageSize + 1}),
      subjects: await templateSubjects(deps.db, ability, filter.withdrawn),
      total: await countTemplates(deps.db, ability, filter),
    },
    readerOf(ctx, deps),
  )
}
