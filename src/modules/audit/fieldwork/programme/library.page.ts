// View models for the procedure library's page, and for the page that copies library procedures into a work programme.

import {can, canSome, type Translate} from '#core'
import {
  buildPager,
  callout,
  confirmButton,
  type FormViewContext,
  formModel,
  type PageViewerContext,
  pageHead,
  withQuery,
} from '#web'
import {encodeUniverseCursor} from '../../planning/universe/auditable.ts'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {engagementsPath} from '../engagement/engagement.ts'
import type {ProcedureTemplateTable} from '../engagement/tables.ts'
import type {RemainingWorkPeriod} from './due-days.ts'
import {isSameProcedure, type ProcedureTexts, programmePath} from './procedure.ts'
import {procedureLibraryPageSize} from './procedure-template.store.ts'
import {
  type LibraryFilter,
  libraryFilterParams,
  procedureLibraryPath,
  procedureTemplatePath,
} from './procedure-template.ts'
import {programmeCrumbs} from './programme-loaders.ts'

type LibrarySearchResult = {filter: LibraryFilter; rows: ProcedureTemplateTable[]; subjects: string[]; total: number}

/** Builds the search box and subject filter shared by the library page and the copy page. */
function buildSearchAndFilters(
  action: string,
  {filter, subjects}: LibrarySearchResult,
  withState: boolean,
  t: Translate,
) {
  const {text, subject, withdrawn} = filter
  const hiddenFields = (without: string) =>
    libraryFilterParams(filter)
      .filter(([name]) => name !== without)
      .map(([name, value]) => ({name, value}))
  const form = formModel(
    {
      submission: null,
      fields: [
        {
          name: 'subject',
          kind: 'select',
          label: 'programme.field.subject',
          optional: true,
          blank: 'list.all',
          options: subjects.map((value) => ({value, label: value})),
        },
        ...(withState
          ? ([
              {
                name: 'state',
                kind: 'select',
                label: 'programme.library.state',
                optional: true,
                blank: 'programme.library.inUse',
                options: [
                  {value: 'withdrawn', label: t('programme.library.withdrawn')},
                  {value: 'all', label: t('list.all')},
                ],
              },
            ] as const)
          : []),
      ],
    },
    {subject: subject ?? '', ...Object.fromEntries(libraryFilterParams({withdrawn}))},
    [],
    t,
  )
  const sought = t('programme.library.search')
  const without = (name: string) =>
    withQuery(
      action,
      libraryFilterParams(filter).filter(([each]) => each !== name),
    )
  return {
    search: {action, q: text ?? '', label: sought, placeholder: sought, keep: hiddenFields('q')},
    filters: {
      action,
      count: (subject ? 1 : 0) + (withdrawn ? 1 : 0),
      keep: text ? [{name: 'q', value: text}] : [],
      fields: form.list,
    },
    chips: [
      ...(subject ? [{label: subject, href: without('subject')}] : []),
      ...(withdrawn
        ? [{label: t(withdrawn === 'all' ? 'list.all' : 'programme.library.withdrawn'), href: without('state')}]
        : []),
    ],
    clear: action,
  }
}

export function procedureLibraryPage(found: LibrarySearchResult & {onFirst: boolean}, {ability, t}: PageViewerContext) {
  const {filter, rows, total, onFirst} = found
  const shown = rows.slice(0, procedureLibraryPageSize)
  const last = shown.at(-1)
  const fields = libraryFilterParams(filter)
  const next =
    rows.length > procedureLibraryPageSize && last
      ? withQuery(procedureLibraryPath, [...fields, ['after', encodeUniverseCursor(last)]])
      : null
  const narrowed = fields.length > 0
  const add = canSome(ability, 'edit', 'ProcedureTemplate') ? `${procedureLibraryPath}/new` : null
  return {
    ...pageHead(t('programme.library.title'), {label: t('programme.engagements'), href: engagementsPath}),
    sentence: t(
      filter.withdrawn === 'all'
        ? 'programme.library.countAll'
        : filter.withdrawn
          ? 'programme.library.countWithdrawn'
          : 'programme.library.count',
      {count: total},
    ),
    ...buildSearchAndFilters(procedureLibraryPath, found, true, t),
    items: shown.map((row) => {
      const canEdit = can(ability, 'edit', 'ProcedureTemplate', row)
      return {
        ...pickDisplayFields(row),
        edit: canEdit ? `${procedureTemplatePath(row.id)}/edit` : null,
        turn: canEdit ? withdrawOrRestoreButton(row, t) : null,
      }
    }),
    next,
    total,
    pager: buildPager(onFirst ? null : withQuery(procedureLibraryPath, fields), next),
    add,
    empty: {
      why: t(narrowed ? 'programme.library.noneFound' : 'programme.library.none'),
      todo: t(narrowed ? 'programme.library.searchOtherwise' : 'programme.library.noneTodo'),
      action: narrowed ? {label: t('list.clear'), href: procedureLibraryPath} : null,
    },
  }
}

const pickDisplayFields = ({id, subject, purpose, what, population, sample}: ProcedureTemplateTable) => ({
  id,
  subject,
  purpose,
  what,
  population,
  sample,
})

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

/**
 * The maximum number of library procedures offered on the copy page. Users search or filter by subject to find the
 * rest.
 */
export const maxLibraryProceduresShown = 100

/** Formats the note that tells the user in which period copied procedures will fall due. */
export const formatDuePeriodNote = (period: RemainingWorkPeriod | null, t: Translate): string =>
  period
    ? t(`programme.period.${period.basis}`, {from: period.days[0] ?? '', to: period.days.at(-1) ?? ''})
    : t('programme.period.over')

/** Builds checkbox options for the library procedures that the work programme does not have yet. */
export const libraryProcedureOptions = (
  rows: readonly ProcedureTemplateTable[],
  procedures: readonly ProcedureTexts[],
) =>
  rows
    .filter((row) => !procedures.some((there) => isSameProcedure(there, row)))
    .map((row) => ({value: row.id, label: `${row.subject} – ${row.purpose}`, help: row.what}))

type CopyPageData = LibrarySearchResult & {
  engagement: EngagementRow
  period: RemainingWorkPeriod | null
  procedures: readonly ProcedureTexts[]
}

export function copyProceduresPage(found: CopyPageData, {form, state}: FormViewContext, t: Translate) {
  const {engagement, rows, procedures, total} = found
  const back = programmePath(engagement.id)
  const action = `${back}/library`
  const free = libraryProcedureOptions(rows, procedures)
  return {
    ...pageHead(t('programme.form.library.title'), ...programmeCrumbs(engagement, t)),
    lead: `${t('programme.form.library.lead', {title: engagement.title})} ${formatDuePeriodNote(found.period, t)}`,
    verb: t('programme.form.library.submit'),
    ...buildSearchAndFilters(action, found, false, t),
    action,
    back,
    more: total > rows.length ? t('programme.library.more', {count: total - rows.length}) : null,
    held: rows.length > free.length ? t('programme.library.held', {count: rows.length - free.length}) : null,
    refused: state.refused && callout('attention', t(state.refused.key, state.refused.values)),
    form,
    any: free.length > 0,
    empty: {
      why: t(rows.length > 0 ? 'programme.library.allHeld' : 'programme.library.noneFound'),
      todo: t('programme.library.addOwn'),
      action: {label: t('programme.form.new.title'), href: `${back}/procedures/new`},
    },
  }
}
