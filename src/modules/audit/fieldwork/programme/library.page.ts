// The view model of the page that copies library procedures into a work programme.

import type {Translate} from '#core'
import {callout, type FormViewContext, pageHead} from '#web'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import type {ProcedureTemplateTable} from '../engagement/tables.ts'
import type {RemainingWorkPeriod} from './due-days.ts'
import {isSameProcedure, type ProcedureTexts, programmePath} from './procedure.ts'
import type {LibraryFilter} from './procedure-template.ts'
import {programmeCrumbs} from './programme-loaders.ts'

type LibrarySearchResult = {filter: LibraryFilter; rows: ProcedureTemplateTable[]; total: number}

/**
 * The maximum number of library procedures offered on the copy page. Users search to find the rest.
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
  const hint = t('programme.library.search')
  const free = libraryProcedureOptions(rows, procedures)
  return {
    ...pageHead(t('programme.form.library.title'), ...programmeCrumbs(engagement, t)),
    lead: `${t('programme.form.library.lead', {title: engagement.title})} ${formatDuePeriodNote(found.period, t)}`,
    verb: t('programme.form.library.submit'),
    search: {action, q: found.filter.text ?? '', label: hint, placeholder: hint, keep: []},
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
