import type {Deps} from '#core'
import {buildImportFormOptions, sendExampleWorkbook, tableUploadField} from '#services/imports'
import {formGroup, type Routes} from '#web'
import {centreHomePath} from '../matter/matter.ts'
import {translateToThai} from '../notification/notification.ts'
import {requireEditableProvince} from '../outside/outside.ts'
import {maxMatterImportRows} from '../outside/outside-form.ts'
import {buildOpenMattersImport} from './opening.actions.ts'
import {openMattersImportPath} from './opening.ts'

export function openMattersImportRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {
    messages: 'openMatters',
    keyOf: () => 'openMatters',
    above: (_, t) => [{label: t('desk.title'), href: centreHomePath}],
  })('import', {
    path: openMattersImportPath,
    load: ({state}) => requireEditableProvince(state.caller.ability),
    fields: {file: tableUploadField('openMatters.file', maxMatterImportRows)},
    lead: () => ({secret: translateToThai('matter.petitionerKind.secret')}),
    view: 'table-upload',
    ...buildImportFormOptions(deps, 'open-matters'),
  })
  router.get(`${openMattersImportPath}/example.xlsx`, async (ctx) => {
    const {form} = await buildOpenMattersImport(deps, ctx.state.caller)
    await sendExampleWorkbook(ctx, 'openMatters.file', form.columns)
  })
}
