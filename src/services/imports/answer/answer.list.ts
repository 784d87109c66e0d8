// The list of an office's saved choices about what imported values and column headings mean.
import {canSome} from '#core'
import {defineList} from '#services/lists'
import {compareThaiText} from '#thai'
import {
  formatImportAnswer,
  type ImportAnswerTable,
  importAnswerPath,
  importAnswersPath,
  savedImportAnswers,
} from './answer.ts'

export const importAnswerList = defineList<ImportAnswerTable & {office: string | null}>({
  path: importAnswersPath,
  title: 'table.answer.many',
  allows: (ability) => canSome(ability, 'read', 'TableAnswer'),
  isGrouped: false,
  exports: true,
  open: ({deps, ability, lang, t}) => ({
    columns: [
      {name: 'name', label: t('table.field.written'), value: (row) => row.written, sortOnly: true},
      {
        name: 'heading',
        label: t('table.answer.column'),
        value: (row) => row.heading ?? t('table.answer.isHeading'),
        under: 'name',
      },
      {name: 'answer', label: t('table.field.answer'), value: (row) => formatImportAnswer(row, t), sortOnly: true},
      {name: 'office', label: t('table.answer.office'), value: (row) => row.office},
      {name: 'by', label: t('table.answer.by'), value: (row) => row.recordedByName},
    ],
    async readAll() {
      const rows = await savedImportAnswers.all(deps.db, ability).execute()
      const units = deps.modules.map(({records}) => records?.Unit).find(Boolean)
      const unitIds = [...new Set(rows.flatMap(({unitId}) => unitId ?? []))]
      const offices = unitIds.length > 0 ? await units?.names?.(deps.db, unitIds, lang) : undefined
      return rows
        .sort((one, other) => compareThaiText(one.written, other.written))
        .map((row) => ({...row, office: offices?.get(row.unitId ?? '') ?? null}))
    },
    href: ({id}) => importAnswerPath(id),
    search: {},
    page: () => ({
      lead: t('table.answer.lead'),
      empty: {why: t('table.answer.none'), todo: t('table.answer.noneTodo')},
    }),
  }),
})
