import type {Deps} from '#core'
import {serveList} from '#services/lists'
import {createRecordByIdLoader, formGroup, type Routes} from '#web'
import {loadOwnAuditUnitId} from '../../load-own-unit.ts'
import {requireOwnAuditUnit} from '../../own-unit.ts'
import {procedureLibraryList} from './library.list.ts'
import {procedureTemplateFields} from './procedure.fields.ts'
import {
  addProcedureTemplate,
  changeProcedureTemplate,
  setProcedureTemplateWithdrawn,
} from './procedure-template.actions.ts'
import {procedureTemplates} from './procedure-template.store.ts'
import {procedureLibraryPath} from './procedure-template.ts'

const templateRoute = `${procedureLibraryPath}/:id`

/** The library of procedures, ordered by subject. */
export function procedureLibraryRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, procedureLibraryList)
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
