// The list of the reader's uploaded tables, newest first.
import {decodeTime} from 'ulid'
import {listUnansweredImportQuestions} from '#lib/tables'
import {defineList, instantValues, notApplicable} from '#services/lists'
import {decryptUpload, type UploadedTable, uploadedTablePath, uploadedTables, uploadedTablesPath} from './upload.ts'

export const uploadList = defineList<UploadedTable>({
  path: uploadedTablesPath,
  title: 'table.sent.many',
  allows: () => true,
  isGrouped: false,
  exports: false,
  open: ({deps, ability, lang, t}) => ({
    columns: [
      {
        name: 'name',
        label: t('table.sent.one'),
        value: (upload) => upload.name,
        remarks: ({reading}) => [reading?.problems[0] && t('table.unread')],
      },
      {
        name: 'sentAt',
        label: t('table.sent.at'),
        ...instantValues(({id}: UploadedTable) => new Date(decodeTime(id)).toISOString(), lang),
      },
      {
        name: 'questions',
        label: t('table.sent.open'),
        kind: 'number',
        value: ({reading}) => (reading ? listUnansweredImportQuestions(reading).length : notApplicable),
      },
    ],
    async readPage({before}, limit) {
      const all = uploadedTables.all(deps.db, ability)
      const found = await (before ? all.where('id', '<', before) : all)
        .orderBy('id', 'desc')
        .limit(limit + 1)
        .execute()
      const last = found.length > limit ? found[limit - 1] : undefined
      const rows = found.slice(0, limit).flatMap((row) => decryptUpload(deps.keys, row) ?? [])
      return {rows, next: last ? {before: last.id} : null}
    },
    href: ({id, location}) => location ?? uploadedTablePath(id),
    page: () => ({lead: t('table.sent.lead'), empty: {why: t('table.sent.none')}}),
  }),
})
