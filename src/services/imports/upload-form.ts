import type {Deps} from '#core'
import {truncateAndMaskIds} from '#lib/tables'
import {type Ctx, type FormSubmissionContext, redirectAfterChange, translatorFor, wantsJson} from '#web'
import {buildRowNoteViews, listIgnoredImportColumns} from './row-notes.ts'
import {receiveUploadedTable, type TableUploadResult} from './upload/upload.actions.ts'

/** Form options for an upload form whose own handler calls `receiveUploadedTable`. */
export const importPreviewOptions = {
  // This empty list is deliberate. Declaring `questions` adds a marker to the rendered form. The marker tells the
  // server that the upload comes from a browser, so that it shows a preview before importing.
  questions: () => [],
  respond,
}

/**
 * Builds form options that pass the uploaded table to the import of the given type. The import decides where to
 * redirect.
 */
export const buildImportFormOptions = <R, I>(
  deps: Deps,
  kind: string,
  about?: (record: R, input: I) => Parameters<typeof receiveUploadedTable>[3],
) => ({
  ...importPreviewOptions,
  handle: (record: R, input: I, {ctx}: FormSubmissionContext) =>
    receiveUploadedTable(ctx, deps, kind, about?.(record, input)),
})

/**
 * Responds to an upload. If the table was imported without a preview, the response also reports the columns that were
 * not read.
 */
async function respond({location, flash, created, reading}: TableUploadResult, _: unknown, ctx: Ctx): Promise<void> {
  if (!reading) return redirectAfterChange(ctx, location, flash, created)
  const t = translatorFor(ctx)
  const unread = listIgnoredImportColumns(reading)
  const values = {result: flash ? t(flash.key, flash.values) : '', names: truncateAndMaskIds(unread.join(', '))}
  await redirectAfterChange(ctx, location, unread.length > 0 ? {key: 'table.takenWithout', values} : flash, created)
  if (!wantsJson(ctx)) return
  const remarks = reading.remarks.map(({problem}) => t(problem.key, problem.values))
  ctx.body = {...(ctx.body as object), imported: {unreadColumns: unread, remarks, notes: buildRowNoteViews(reading, t)}}
}
