import {readFile} from 'node:fs/promises'
import {canSome, type Deps} from '#core'
import {forbidden} from '#lib'
import {receiving, tableUpload} from '#services/imports'
import {type Ctx, type FormModel, formGroup, pageHead, type Routes, translatorFor} from '#web'
import {shippedUnits, unitsPath} from './unit.ts'
import {unitKinds} from './unit-kind.ts'
import {unitsForm} from './unit-table-form.ts'

/** Imports the units of a province from a table, the first step of an installation. */
export function unitImportRoutes(router: Routes, deps: Deps): void {
  router.get(`${unitsPath}/import/example.csv`, (ctx) => sendExample(ctx))
  formGroup(router, deps, {messages: 'personnel.unit'})('import', {
    path: `${unitsPath}/import`,
    load: requireImport,
    fields: {file: tableUpload('personnel.unit.import.file', unitsForm.mostRows)},
    view: 'personnel/unit/import',
    model: (_, {form}, ctx) => importPage(ctx, form),
    ...receiving(deps, 'units'),
  })
}

function requireImport(ctx: Ctx): void {
  if (!canSome(ctx.state.caller.ability, 'import', 'Unit')) throw forbidden()
}

/** Begins with the byte order mark by which Excel recognises UTF-8. */
async function sendExample(ctx: Ctx): Promise<void> {
  requireImport(ctx)
  ctx.attachment('units.csv')
  ctx.body = `\uFEFF${await readFile(shippedUnits, 'utf8')}`
}

function importPage(ctx: Ctx, form: FormModel) {
  const t = translatorFor(ctx)
  return {
    ...pageHead(t('personnel.unit.import.title'), {label: t('personnel.unit.many'), href: unitsPath}),
    action: `${unitsPath}/import`,
    back: unitsPath,
    example: `${unitsPath}/import/example.csv`,
    submit: t('personnel.unit.import.submit'),
    columns: unitsForm.columns.map(({field: name, heading}) => ({
      heading,
      name,
      means: t(`personnel.unit.import.column.${name}`),
    })),
    kinds: unitKinds.map((kind) => ({kind, means: t(`personnel.unit.kinds.${kind}`)})),
    form,
  }
}
