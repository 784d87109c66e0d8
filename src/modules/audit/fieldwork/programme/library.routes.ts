import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {listRoutes} from '#services/lists'
import {type Ctx, createRecordByIdLoader, formGroup, getPageViewerContext, type Routes} from '#web'
import {loadOwnAuditUnitId} from '../../load-own-unit.ts'
import {requireOwnAuditUnit} from '../../own-unit.ts'
import {parseUniverseCursor} from '../../planning/universe/auditable.ts'
import {procedureLibraryPage} from './library.page.ts'
import {procedureTemplateFields} from './procedure.fields.ts'
import {
  addProcedureTemplate,
  changeProcedureTemplate,
  setProcedureTemplateWithdrawn,
} from './procedure-template.actions.ts'
import {
  countProcedureTemplates,
  listProcedureTemplateSubjects,
  listProcedureTemplates,
  procedureLibraryPageSize,
  procedureTemplates,
} from './procedure-template.store.ts'
import {procedureLibraryPath, readLibraryFilter} from './procedure-template.ts'

const templateRoute = `${procedureLibraryPath}/:id`

/** The library of procedures, ordered by subject. */
export function procedureLibraryRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: procedureLibraryPath,
    view: 'audit/procedure/index',
    page: (ctx) => loadLibrary(ctx, deps),
  })
  const form = formGroup(router, deps, {
    messages: 'programme',
    above: (_, t) => [{label: t('programme.library.title'), href: procedureLibraryPath}],
  })
  const load = createRecordByIdLoader(deps, procedureTemplates, 'edit')
  form('newTemplate', {
    path: `${procedureLibraryPath}/new`,
    postTo: procedureLibraryPath,
    load: loadOwnAuditUnitId(deps, 'edit', 'ProcedureTemplate'),
    fields: procedureTemplateFields,
    version: () => 0,
    run: async (tx, _, input) =>
      addProcedureTemplate(tx, (await requireOwnAuditUnit(tx.db, tx.ability, 'edit', 'ProcedureTemplate')).id, input),
    flash: 'programme.said.templateAdded',
    created: true,
  })
  form('editTemplate', {
    path: `${templateRoute}/edit`,
    postTo: templateRoute,
    load,
    fields: procedureTemplateFields,
    merges: true,
    values: (row) => row,
    version: (row) => row.version,
    run: (tx, {id}, input, {version}) => changeProcedureTemplate(tx, id, {...input, version}),
    flash: 'programme.said.templateChanged',
  })
  form('withdraw', {
    postTo: `${templateRoute}/withdrawal`,
    load,
    run: (tx, {id}) => setProcedureTemplateWithdrawn(tx, id, true),
    flash: 'programme.said.withdrawn',
  })
  form('restore', {
    postTo: `${templateRoute}/restoration`,
    load,
    run: (tx, {id}) => setProcedureTemplateWithdrawn(tx, id, false),
    flash: 'programme.said.restored',
  })
}

async function loadLibrary(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'ProcedureTemplate')) throw notFound()
  const filter = readLibraryFilter(ctx.query)
  const after = parseUniverseCursor(ctx.query)
  return procedureLibraryPage(
    {
      filter,
      onFirst: after === null,
      rows: await listProcedureTemplates(deps.db, ability, filter, {after, limit: procedureLibraryPageSize + 1}),
      subjects: await listProcedureTemplateSubjects(deps.db, ability, filter.withdrawn),
      total: await countProcedureTemplates(deps.db, ability, filter),
    },
    getPageViewerContext(ctx, deps),
  )
}
