// The sentence by which a printed page of a longer list says how many of the rows it has.
import type {Translate} from '#core'

type PagedModel = {items?: unknown; total?: unknown; next?: unknown; pager?: {more: boolean} | null; counts?: unknown}

const pagingParameters = ['after', 'before', 'skip']

/** Returns null if the page shows all rows of its list, or counts instead of rows. */
export function describePrintedRows(model: object, query: Record<string, string>, t: Translate): string | null {
  const {items, total, next, pager, counts} = model as PagedModel
  const isPaged = next || pager?.more || pagingParameters.some((name) => query[name])
  if (!Array.isArray(items) || counts || !isPaged) return null
  const shown = items.length
  return typeof total === 'number' && total > shown
    ? t('list.printedOf', {shown, total})
    : t('list.printedSome', {shown})
}
