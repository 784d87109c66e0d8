// The tables of an agreement that programs can import: the indicators of a draft, and the results of a period.
import type {Operation} from '#services/api'
import {previewedImportOperations} from '#services/imports'
import {applyAgreementImport} from './import/agreement-import.actions.ts'
import {describeAgreementImportRow, replacesStoredResult} from './import/agreement-import.page.ts'
import {loadRequestedAgreementImport} from './import/agreement-import.routes.ts'
import {agreementImportsPath, countAgreementImportRows, parseAgreementImportContent} from './import/agreement-import.ts'

const path = agreementImportsPath(':id', ':what')

export const importOperations: Operation[] = previewedImportOperations({
  path,
  params: {what: /^(indicators|\d{1,2})$/},
  summary:
    'Send the `indicators` of a draft agreement, or the results of a period of `what` months, and get the preview',
  previewPath: `${path}/:import`,
  subject: 'indicators or results',
  async load({ctx, deps, t}, id) {
    const {agreement, row: stored} = await loadRequestedAgreementImport(ctx, deps, id)
    const content = parseAgreementImportContent(stored)
    const {effective: _, ...counts} = countAgreementImportRows(content)
    const rows = content.rows.map((each) => {
      const {problems, figure, doubts, emptied} = describeAgreementImportRow(each, t)
      const warnings = [replacesStoredResult(each) ? figure : null, emptied, ...doubts].filter((text) => text !== null)
      return {place: {row: each.row, sheet: each.sheet, name: each.name}, problems, warnings}
    })
    return {
      href: `${agreementImportsPath(agreement.id, stored.what)}/${id}`,
      fileName: stored.fileName,
      state: stored.state === 'applied' ? 'applied' : 'previewed',
      version: stored.version,
      counts,
      problems: rows.map(({place, problems}) => ({...place, messages: problems})),
      warnings: rows.map(({place, warnings}) => ({...place, messages: warnings})),
      confirm: (tx) => applyAgreementImport(tx, agreement.id, id, null),
    }
  },
})
