import {type Caller, type Deps, transact} from '#core'
import {
  type Ctx,
  type FiltersPageOptions,
  filtersPage,
  isHtmxRequest,
  type ListFilterField,
  type Page,
  parseQueryParams,
  type Routes,
  sendWorkbook,
  show,
  translatorFor,
} from '#web'
import {isSortOrGroupingParameter} from './arrangement.ts'
import {describePrintedRows} from './printed-rows.ts'
import {hasRefusedFilters} from './refused-filters.ts'
import {type ExportFileFormat, type SpreadsheetExport, streamSheetChunks, translateSheet} from './sheet.ts'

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

/**
 * Builds an export file and records the export in the trail. Returns null and records nothing if the sheet has more
 * than `most` rows.
 */
export async function exportSheetFile(
  deps: Pick<Deps, 'db' | 'clock' | 'keys' | 'listeners' | 'invariants'>,
  caller: Caller,
  sheet: SpreadsheetExport,
  {form, most = Number.POSITIVE_INFINITY}: {form: ExportFileFormat; most?: number},
): Promise<{count: number; bytes: Uint8Array} | null> {
  if (sheet.count !== null && sheet.count > most) return null
  let count = 0
  let more = false
  async function* rows() {
    for await (const row of sheet.rows) {
      more = count === most
      if (more) return
      count += 1
      yield row
    }
  }
  const bytes = Buffer.concat(await Array.fromAsync(streamSheetChunks({...sheet, rows: rows()}, form)))
  if (more) return null
  await transact(deps, caller, async (tx) => {
    for (const event of [sheet.eventOf(count)].flat()) tx.record(event)
  })
  return {count, bytes}
}

/** Sends the whole list as a workbook, and records that in the trail. */
export async function sendSpreadsheetExport(ctx: Ctx, deps: Deps, sheet: SpreadsheetExport): Promise<void> {
  const translated = translateSheet(sheet, ctx.state.lang, 'xlsx')
  const taken = await exportSheetFile(deps, ctx.state.caller, translated, {form: 'xlsx'})
  if (taken) sendWorkbook(ctx, translated.name, taken.bytes)
}
