import {receiving, sendExample, tableUpload} from '#services/imports'
import {type DefinePages, formGroup} from '#web'
import {decorationsPath} from './decoration.ts'
import {decorationsIntake, importPath, maxRows} from './import.actions.ts'

export const importRoutes: DefinePages = (router, deps) => {
  formGroup(router, deps, {
    messages: 'decoration',
    above: (_, t) => [{label: t('decoration.title'), href: decorationsPath}],
  })('import', {
    path: importPath,
    load: ({state}) => decorationsIntake(deps, state.caller),
    fields: {file: tableUpload('decoration.file', maxRows)},
    view: 'table-upload',
    ...receiving(deps, 'decorations'),
  })
  router.get(`${importPath}/example.xlsx`, async (ctx) => {
    const {form} = await decorationsIntake(deps, ctx.state.caller)
    await sendExample(ctx, 'decoration.file', form.columns)
  })
}
