import type {Deps} from '#core'
import {
  type Ctx,
  type FiltersPageOptions,
  filtersPage,
  isHtmxRequest,
  type ListFilterField,
  type Page,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {hasRefusedFilters} from '../refused-filters.ts'
import {sendSpreadsheetExport} from '../send-sheet.ts'
import type {SpreadsheetExport} from '../sheet.ts'
import {isSortOrGroupingParameter} from './arrangement.ts'
import {describePrintedRows} from './printed-rows.ts'

type Awaitable<T> = T | Promise<T>

/** A response that replaces the list with another view, such as 'no round yet', or has a status other than 200. */
type ListResponse = {model: Page; view?: string; status?: number}

/**
 * Defines a list's page, filters and export. Each function must check the user's permission itself.
 * @throws Refusal not-found, forbidden
 */
export type ListDefinition = {
  path: string
  /** The template, if it is not `list`. */
  view?: string
  page(ctx: Ctx): Awaitable<Page | ListResponse>
  /** Builds the filter form, served at `<path>/filters`. */
  filters?(ctx: Ctx): Awaitable<Omit<FiltersPageOptions, 'action' | 'fetched'> & {filters: readonly ListFilterField[]}>
  /**
   * Builds the export, served at `<path>/export.xlsx`. A list that can be too long to send directly uses `exportRoutes`
   * instead.
   */
  sheet?(ctx: Ctx): Awaitable<SpreadsheetExport>
}

/**
 * Registers a list's page, filter and export routes. Call this before registering `<path>/:id`, which would also match
 * those paths.
 */
export function listRoutes(
  router: Routes,
  deps: Deps,
  {path, view = 'list', page, filters, sheet}: ListDefinition,
): void {
  router.get(path, async (ctx) => {
    const shown = await page(ctx)
    const answer: ListResponse = 'title' in shown ? {model: shown} : shown
    const printedRows = describePrintedRows(answer.model, parseQueryParams(ctx), translatorFor(ctx))
    const model = printedRows ? {...answer.model, printedRows} : answer.model
    if (!hasRefusedFilters(ctx)) return show(ctx, deps, answer.view ?? view, model, answer.status)
    // An export's link holds only the filters that could be read, so it would select more rows than were asked for.
    const empty = {why: translatorFor(ctx)('list.refusedFilter'), todo: null, action: null}
    show(ctx, deps, answer.view ?? view, {...model, export: null, empty}, 422)
  })
  if (filters)
    router.get(`${path}/filters`, async (ctx) => {
      const {filters: fields, ...place} = await filters(ctx)
      const arranged = Object.entries(parseQueryParams(ctx)).filter(([name]) => isSortOrGroupingParameter(name))
      const keep = [...place.keep, ...arranged.map(([name, value]) => ({name, value}))]
      const model = filtersPage({...place, keep, action: path, fetched: isHtmxRequest(ctx)}, fields, translatorFor(ctx))
      show(ctx, deps, 'filters', model)
    })
  if (sheet)
    router.get(`${path}/export.xlsx`, async (ctx) => {
      await sendSpreadsheetExport(ctx, deps, await sheet(ctx))
    })
}
