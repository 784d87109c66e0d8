import {readFile} from 'node:fs/promises'
import {canSome} from '../../platform/access/ability.ts'
import type {Ctx} from '../../platform/http/context.ts'
import {formModel} from '../../platform/http/form.ts'
import {formRoute, type Given} from '../../platform/http/form-route.ts'
import {show, wordsFor} from '../../platform/http/page.ts'
import {newId} from '../../platform/ids.ts'
import {forbidden} from '../../platform/refusal.ts'
import type {Parts, Routes} from '../../platform/slice.ts'
import {receiveTable} from '../../platform/table/sent/sent.actions.ts'
import {tableField} from '../../platform/table/sent/sent.page.ts'
import {shippedUnits, unitsAddress} from './unit.ts'
import {unitKinds} from './unit-kind.ts'
import {unitsForm} from './unit-table-form.ts'

/** Imports the units of a province from a table, the first step of an installation. */
export function unitImportRoutes(router: Routes, parts: Parts): void {
  router.get(`${unitsAddress}/import/example.csv`, (ctx) => sendExample(ctx as Ctx))
  formRoute(router, {
    path: `${unitsAddress}/import`,
    show: async (ctx, given) => {
      if (!canSome(ctx.state.caller.ability, 'import', 'Unit')) throw forbidden()
      show(ctx, parts, 'personnel/unit/import', importPage(ctx, given), given.status)
    },
    submit: (ctx) => receiveTable(ctx, parts, 'units'),
  })
}

/** Begins with the byte order mark by which Excel recognises UTF-8. */
async function sendExample(ctx: Ctx): Promise<void> {
  if (!canSome(ctx.state.caller.ability, 'import', 'Unit')) throw forbidden()
  ctx.attachment('units.csv')
  ctx.body = `\uFEFF${await readFile(shippedUnits, 'utf8')}`
}

function importPage(ctx: Ctx, given: Given) {
  const t = wordsFor(ctx)
  const title = t('personnel.unit.import.title')
  const fields = [tableField('personnel.unit.import.file', unitsForm.mostRows)]
  return {
    title,
    crumbs: [
      {label: t('personnel.unit.many'), href: unitsAddress},
      {label: title, href: null},
    ],
    action: `${unitsAddress}/import`,
    back: unitsAddress,
    example: `${unitsAddress}/import/example.csv`,
    submit: t('personnel.unit.import.submit'),
    columns: unitsForm.columns.map(({field: name, heading}) => ({
      heading,
      name,
      means: t(`personnel.unit.import.column.${name}`),
    })),
    kinds: unitKinds.map((kind) => ({kind, means: t(`personnel.unit.kinds.${kind}`)})),
    form: formModel({fields, submission: newId()}, {}, given.problems, t),
  }
}
