import {z} from 'zod'
import type {Deps} from '#core'
import {scheduleJob} from '#services/jobs'
import {
  createListSheetLoader,
  type ExportFileFormat,
  exportSheetFile,
  type List,
  maxDirectExportRows,
  mediaTypes,
  type SpreadsheetExportLoader,
  translateSheet,
} from '#services/lists'
import {readSetting} from '#services/settings'
import {type Ctx, field, formGroup, parseFields, parseQueryParams, type Routes} from '#web'
import type {ExportPayload} from './export-job.ts'

type ExportDefinition = {
  /** The path of the list. Its files are at `<list>/export.xlsx`, the form for long ones at `<list>/export`. */
  list: string
  /** Takes the place of `list` in those two addresses, if the list has a workbook of its own there. */
  under?: string
  /** The name of the list, as a message key. */
  title: string
  forms: readonly [ExportFileFormat, ...ExportFileFormat[]]
  /**
   * The name of the background job for long exports. The module must register `createExportJob(sheetOf)` under this
   * name.
   */
  job: string
  sheetOf: SpreadsheetExportLoader
}

/**
 * Registers a list's export routes. A short list is downloaded immediately; a long list redirects to a page that starts
 * a background job.
 */
export function exportRoutes(router: Routes, deps: Deps, of: ExportDefinition): void {
  for (const form of of.forms)
    router.get(`${of.under ?? of.list}/export.${form}`, (ctx) => sendFile(ctx, deps, of, form))
  jobForm(router, deps, of)
}

/** Serves the workbook of a declared list that names an export job. */
export function listExportRoutes(router: Routes, deps: Deps, list: List): void {
  const job = typeof list.exports === 'object' && list.exports.job
  if (job)
    exportRoutes(router, deps, {
      list: list.path,
      title: list.title,
      forms: ['xlsx'],
      job,
      sheetOf: createListSheetLoader(list),
    })
}

async function sendFile(
  ctx: Ctx,
  deps: Deps,
  {list, under = list, sheetOf}: ExportDefinition,
  form: ExportFileFormat,
): Promise<void> {
  const {caller, lang} = ctx.state
  const sheet = translateSheet(await sheetOf(deps, caller, {query: parseQueryParams(ctx), lang}), lang, form)
  const taken = await exportSheetFile(deps, caller, sheet, {form, most: maxDirectExportRows})
  if (!taken) {
    ctx.status = 303
    ctx.redirect(`${under}/export?${new URLSearchParams({form, list: ctx.querystring})}`)
    return
  }
  const {bytes} = taken
  ctx.attachment(`${sheet.name}.${form}`)
  ctx.type = mediaTypes[form]
  ctx.body = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}

const maxQueryLength = 4000

/**
 * Registers the page that starts a background export. Its hidden field `list` holds the query string of the list as it
 * was displayed.
 */
function jobForm(router: Routes, deps: Deps, {list, under = list, title, forms, job, sheetOf}: ExportDefinition): void {
  const fields = {
    form: field.hidden(z.enum(forms).catch(forms[0])),
    list: field.hidden(z.string().max(maxQueryLength).default('')),
  }
  formGroup(router, deps, {messages: 'export', keyOf: () => 'export'})('plan', {
    path: `${under}/export`,
    // The export permission is checked here, so that the user gets an immediate error instead of a failed job.
    async load(ctx) {
      const {caller, lang, body} = ctx.state
      const chosen = parseFields(fields, ctx.method === 'POST' ? body : parseQueryParams(ctx))
      const payload: ExportPayload = {
        query: parseQueryParams({querystring: chosen.list}),
        form: chosen.form,
        lang,
      }
      return {chosen, payload, name: (await sheetOf(deps, caller, payload)).name}
    },
    fields,
    lead: async () => ({
      most: maxDirectExportRows,
      days: await readSetting(deps.db, 'exports.keptDays', deps.clock.today()),
    }),
    page({chosen, name}, t) {
      const back = chosen.list === '' ? list : `${list}?${chosen.list}`
      const hidden = Object.entries(chosen).map(([name, value]) => ({name, value}))
      return {title: t('export.title', {name}), above: [{label: t(title), href: back}], back, hidden}
    },
    run: ({db, actor}, {payload}) => scheduleJob(db, {kind: job, payload, accountId: actor.accountId}),
    redirect: (id) => `/jobs/${id}`,
    flash: 'export.planned',
    created: true,
  })
}
