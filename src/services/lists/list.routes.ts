import type {Deps} from '#core'
import {invalid} from '#lib'
import {drawChartPicture} from '#lib/chart'
import {type Ctx, parseQueryParams, type Routes, show, wantsJson} from '#web'
import {loadChartSlide} from './chart.picture.ts'
import {buildListPage} from './list.page.ts'
import {buildListSheet} from './list.sheet.ts'
import type {List, ListRequest} from './list.ts'
import {buildListRequest, openListView, requireListAllowed} from './list-view.ts'
import {sendSpreadsheetExport} from './send-sheet.ts'

async function readRequest(ctx: Ctx, deps: Deps, list: List, purpose: ListRequest['purpose']) {
  const {caller, lang} = ctx.state
  requireListAllowed(list, caller)
  return {
    parent: await list.load?.(ctx, deps),
    request: buildListRequest(deps, caller, {query: parseQueryParams(ctx), lang, purpose}),
    path: list.path.replace(/:(\w+)/g, (_, name) => encodeURIComponent(ctx.params[name] ?? '')),
  }
}

/** Builds the model of a list's page. A form that is part of the page needs it to show the page again with its errors. */
export async function loadListPage(ctx: Ctx, deps: Deps, list: List) {
  const {parent, request, path} = await readRequest(ctx, deps, list, 'page')
  const view = await openListView(list, request, path, parent)
  if (view.problems.length > 0 && wantsJson(ctx)) throw invalid(view.problems)
  return {model: await buildListPage(view), status: view.problems.length > 0 ? 422 : 200}
}

async function sendChartPicture(ctx: Ctx, deps: Deps, list: List): Promise<void> {
  const {parent, request, path} = await readRequest(ctx, deps, list, 'page')
  const slide = await loadChartSlide(await openListView(list, request, path, parent))
  const picture = await drawChartPicture(slide)
  const file = `${slide.heading.replace(/[\\/]/g, '-')} ${request.today}.png`
  // The fallback name is for clients that do not support `filename*`, and must be ASCII.
  ctx.attachment(file, {fallback: /^[ -~]*$/.test(file) ? file : 'chart.png'})
  ctx.type = 'image/png'
  ctx.body = Buffer.from(picture)
}

/**
 * Serves a list's page, and its workbook at `<path>/export.xlsx`. A list with an export job leaves the workbook to
 * `listExportRoutes`. Call this before registering `<path>/:id`, which would also match the workbook.
 */
export function serveList(router: Routes, deps: Deps, list: List): void {
  router.get(list.path, async (ctx) => {
    if (parseQueryParams(ctx).chart === 'png') return sendChartPicture(ctx, deps, list)
    const {model, status} = await loadListPage(ctx, deps, list)
    show(ctx, deps, list.view ?? 'lists/page', model, status)
  })
  if (list.exports === true || (list.exports && !list.exports.job))
    router.get(`${list.path}/export.xlsx`, async (ctx) => {
      const {parent, request, path} = await readRequest(ctx, deps, list, 'export')
      await sendSpreadsheetExport(ctx, deps, await buildListSheet(list, request, path, parent))
    })
}
