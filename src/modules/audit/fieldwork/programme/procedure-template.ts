// URL paths and filters for the library of reusable audit procedures, which is organised by subject. Auditors copy
// procedures from it into a work programme, and can add new ones to it.
import {choiceFilter, readFilters} from '#web/fields'
export const procedureLibraryPath = '/audit/procedures'
export const procedureTemplatePath = (id: string): string => `${procedureLibraryPath}/${id}`

export type LibraryFilter = {text?: string; subject?: string; withdrawn: boolean | 'all'}

export function readLibraryFilter({q, subject, ...query}: Record<string, unknown>): LibraryFilter {
  const {state} = readFilters(query, {state: choiceFilter(['all', 'withdrawn'])})
  const text = (value: unknown) => (typeof value === 'string' ? value.trim().slice(0, 240) : '')
  const sought = text(q)
  const about = text(subject)
  return {
    ...(sought ? {text: sought} : {}),
    ...(about ? {subject: about} : {}),
    withdrawn: state === 'all' ? ('all' as const) : state === 'withdrawn',
  }
}
