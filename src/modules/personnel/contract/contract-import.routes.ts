import {buildImportFormOptions, sendExampleWorkbook, tableUploadField} from '#services/imports'
import {formGroup, type PageRouteRegistrar} from '#web'
import {contractImportPath, contractsPath} from './contract.ts'
import {createContractImportHandler} from './contract-import.actions.ts'
import {buildContractImportFormat, maxContractImportRows} from './contract-import.ts'

export const contractImportRoutes: PageRouteRegistrar = (router, deps) => {
  formGroup(router, deps, {
    messages: 'contractImport',
    above: (_, t) => [{label: t('personnel.contract.many'), href: contractsPath}],
  })('import', {
    path: contractImportPath,
    load: ({state}) => createContractImportHandler(deps, state.caller),
    fields: {file: tableUploadField('contractImport.file', maxContractImportRows)},
    view: 'table-upload',
    ...buildImportFormOptions(deps, 'contracts'),
  })
  router.get(`${contractImportPath}/example.xlsx`, async (ctx) => {
    await createContractImportHandler(deps, ctx.state.caller)
    const columns = buildContractImportFormat().columns.filter(({field}) => !['surname', 'period'].includes(field))
    await sendExampleWorkbook(ctx, 'contractImport.file', columns)
  })
}
