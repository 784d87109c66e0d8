// The library of procedures, ordered by subject.
import {can, canSome, type Translate} from '#core'
import {defineList, type ListColumn, type ListQuery, readPages} from '#services/lists'
import {confirmButton, toUntranslatedOptions} from '#web'
import {encodeUniverseCursor, parseUniverseCursor} from '../../planning/universe/auditable.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import type {ProcedureTemplateTable} from '../engagement/tables.ts'
import {
  countProcedureTemplates,
  listProcedureTemplateSubjects,
  listProcedureTemplates,
} from './procedure-template.store.ts'
import {procedureLibraryPath, procedureTemplatePath, readLibraryFilter} from './procedure-template.ts'

function withdrawOrRestoreButton({id, subject, withdrawn}: ProcedureTemplateTable, t: Translate) {
  const verb = withdrawn === 1 ? 'restoration' : 'withdrawal'
  return confirmButton(
    {
      action: `${procedureTemplatePath(id)}/${verb}`,
      label: t(`programme.${verb}.label`),
      what: t(`programme.${verb}.what`, {subject}),
      ...(withdrawn === 1 ? {} : {danger: true as const}),
    },
    t,
  )
}

export const procedureLibraryList = defineList<ProcedureTemplateTable>({
  path: procedureLibraryPath,
  title: 'programme.library.title',
  allows: (ability) => canSome(ability, 'read', 'ProcedureTemplate'),
  isGrouped: false,
  exports: true,
  open({deps: {db}, ability, query, t}) {
    const filter = readLibraryFilter(query)
    const text = (
      name: 'subject' | 'purpose' | 'what' | 'population' | 'sample',
    ): ListColumn<ProcedureTemplateTable> => ({
      name,
      label: t(`programme.field.${name}`),
      value: (row) => row[name],
      sortOnly: true,
    })

    async function readPage(position: ListQuery, limit: number) {
      const rows = await listProcedureTemplates(db, ability, filter, {
        after: parseUniverseCursor(position),
        limit: limit + 1,
      })
      const last = rows.length > limit ? rows[limit - 1] : undefined
      return {
        rows: rows.slice(0, limit),
        next: last ? {after: encodeUniverseCursor(last)} : null,
        total: await countProcedureTemplates(db, ability, filter),
      }
    }

    const states = [
      {value: 'withdrawn', label: t('programme.library.withdrawn')},
      {value: 'all', label: t('list.all')},
    ]
    const lead =
      filter.withdrawn === 'all'
        ? 'programme.library.countAll'
        : filter.withdrawn
          ? 'programme.library.countWithdrawn'
          : 'programme.library.count'
    return {
      columns: [
        text('subject'),
        {...text('purpose'), width: 'wide'},
        {...text('what'), width: 'widest'},
        {...text('population'), under: 'what'},
        {...text('sample'), under: 'what'},
      ],
      readPage,
      readAll: async () => (await Array.fromAsync(readPages(readPage))).flat(),
      search: {hint: 'programme.library.search', isOwn: true},
      filters: async () => [
        {
          name: 'subject',
          label: 'programme.field.subject',
          options: toUntranslatedOptions(await listProcedureTemplateSubjects(db, ability, filter.withdrawn)),
        },
        {name: 'state', label: 'programme.library.state', options: states, blank: 'programme.library.inUse'},
      ],
      rowActions: (row) =>
        can(ability, 'edit', 'ProcedureTemplate', row)
          ? [
              {label: t('programme.form.edit.title'), href: `${procedureTemplatePath(row.id)}/edit`},
              withdrawOrRestoreButton(row, t),
            ]
          : [],
      page: ({total}) => ({
        above: [{label: t('programme.engagements'), href: engagementsPath}],
        lead: t(lead, {count: total ?? 0}),
        add: canSome(ability, 'edit', 'ProcedureTemplate') && {
          label: t('programme.form.newTemplate.title'),
          href: `${procedureLibraryPath}/new`,
        },
        empty: {why: t('programme.library.none'), todo: t('programme.library.noneTodo')},
      }),
    }
  },
})
