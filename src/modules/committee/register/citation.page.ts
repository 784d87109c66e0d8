import type {Translate} from '#core'
import type {Citable} from './citation.store.ts'
import {citedText} from './citation.ts'
import {citationPath} from './register.ts'

type CitationPageData = {
  order: {id: string; resolutionId: string | null}
  found: readonly Citable[]
  text: string
  /** Whether there are more resolutions to search than those that decided this order. */
  searches: boolean
}

export const citationOptions = (found: readonly Citable[], t: Translate) => [
  ...found.map((row) => ({
    value: row.id,
    label: citedText(row),
    help: row.secrecy === 'open' ? `${row.title}: ${row.text}` : row.title,
  })),
  {value: '', label: t('resolutions.cite.none')},
]

export function citationSearch({order, found, text, searches}: CitationPageData, t: Translate) {
  return {
    search: searches
      ? {
          action: citationPath(order.id),
          q: text,
          label: t('resolutions.cite.search'),
          placeholder: t('resolutions.cite.searchHelp'),
          keep: [],
        }
      : null,
    empty:
      found.length === 0 && order.resolutionId === null
        ? {
            why: t(text ? 'resolutions.noneFound' : 'resolutions.cite.nothing'),
            todo: t('resolutions.cite.nothingTodo'),
            action: null,
          }
        : null,
  }
}
