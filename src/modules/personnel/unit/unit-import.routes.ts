import {readFile} from 'node:fs/promises'
import {canSome, type Deps} from '#core'
import {forbidden, newId} from '#lib'
import {receiveTable, tableField} from '#services/imports'
import {type Ctx, type FormState, formModel, formRoute, type Routes, show, translatorFor} from '#web'
import {shippedUnits, unitsPath} from './unit.ts'
import {unitKinds} from './unit-kind.ts'
import {unitsForm} from './unit-table-form.ts'

/** Imports the units of a province from a table, the first step of an installation. */
export function unitImportRoutes(router: Routes, deps: Deps): void {
  router.get(`${unitsPath}/import/example.csv`, (ctx) => sendExample(ctx as Ctx))
  formRoute(router, {
    path: `${unitsPath}/import`,
    show: async (ctx, formState) => {
      if (!canSome(ctx.state.caller.ability, 'import', 'Unit')) throw forbidden()
      show(ctx, deps, 'personnel/unit/import', importPage(ctx, formState), formState.status)
    },
    submit: (ctx) => receiveTable(ctx, deps, 'units'),
  })
}

/** Begins with the byte order mark by which Excel recognises UTF-8. */
async function sendExample(ctx: Ctx): Promise<void> {
  if (!canSome(ctx.state.caller.ability, 'import', 'Unit')) throw forbidden()
  ctx.attachment('units.csv')
  ctx.body = `\uFEFF${await readFile(shippedUnits, 'utf8')}`
}

function importPage(ctx: Ctx, formState: FormState) {
  const t = translatorFor(ctx)
  const title = t('personnel.unit.import.title')
  const fields = [tableField('personnel.unit.import.file', unitsForm.mostRows)]
  return {
    title,
    crumbs: [
      {label: t('personnel.unit.many'), href: unitsPath},
      {label: title, href: null},
    ],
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
    form: formModel({fields, submission: newId()}, {}, formState.problems, t),
  }
}
