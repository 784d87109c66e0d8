import {buildImportFormOptions, sendExampleWorkbook, tableUploadField} from '#services/imports'
import {formGroup, type PageRouteRegistrar} from '#web'
import {decorationsPath} from './decoration.ts'
import {buildDecorationsImport, decorationImportPath, maxDecorationImportRows} from './import.actions.ts'

export const decorationImportRoutes: PageRouteRegistrar = (router, deps) => {
  formGroup(router, deps, {
    messages: 'decoration',
    above: (_, t) => [{label: t('decoration.title'), href: decorationsPath}],
  })('import', {
    path: decorationImportPath,
    load: ({state}) => buildDecorationsImport(deps, state.caller),
    fields: {file: tableUploadField('decoration.file', maxDecorationImportRows)},
    view: 'table-upload',
    ...buildImportFormOptions(deps, 'decorations'),
  })
  router.get(`${decorationImportPath}/example.xlsx`, async (ctx) => {
    const {form} = await buildDecorationsImport(deps, ctx.state.caller)
    await sendExampleWorkbook(ctx, 'decoration.file', form.columns)
  })
}
