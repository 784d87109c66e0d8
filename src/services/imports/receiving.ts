import type {Deps} from '#core'
import {shown} from '#lib/tables'
import {type Ctx, done, type Submission, translatorFor, wantsJson} from '#web'
import {noteViews, unreadColumns} from './row-notes.ts'
import {type Received, receiveTable} from './sent/sent.actions.ts'

/** Form options for an upload form whose own handler calls `receiveTable`. */
export const previewing = {
  // Declaring `questions` marks the rendered form as submitted by a person, who then gets a preview.
  questions: () => [],
  respond,
}

/**
 * Builds form options that pass the uploaded table to the import of the given type. The import decides where to
 * redirect.
 */
export const receiving = <R, I>(
  deps: Deps,
  kind: string,
  about?: (record: R, input: I) => Parameters<typeof receiveTable>[3],
) => ({
  ...previewing,
  handle: (record: R, input: I, {ctx}: Submission) => receiveTable(ctx, deps, kind, about?.(record, input)),
})

/**
 * Responds to an upload. If the table was imported without a preview, the response also reports the columns that were
 * not read.
 */
async function respond({location, flash, created, reading}: Received, _: unknown, ctx: Ctx): Promise<void> {
  if (!reading) return done(ctx, location, flash, created)
  const t = translatorFor(ctx)
  const unread = unreadColumns(reading)
  const values = {result: flash ? t(flash.key, flash.values) : '', names: shown(unread.join(', '))}
  await done(ctx, location, unread.length > 0 ? {key: 'table.takenWithout', values} : flash, created)
  if (!wantsJson(ctx)) return
  const remarks = reading.remarks.map(({problem}) => t(problem.key, problem.values))
  ctx.body = {...(ctx.body as object), imported: {unreadColumns: unread, remarks, notes: noteViews(reading, t)}}
}
