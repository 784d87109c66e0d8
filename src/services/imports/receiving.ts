import type {Deps} from '#core'
import {shown} from '#lib/tables'
import {type Ctx, done, type Submission, translatorFor, wantsJson} from '#web'
import {noteViews, unreadColumns} from './row-notes.ts'
import {type Received, receiveTable} from './sent/sent.actions.ts'

/** The part of a form that hands its table to the import of this kind, which decides where it leads. */
export const receiving = <R, I>(
  deps: Deps,
  kind: string,
  about?: (record: R, input: I) => Parameters<typeof receiveTable>[3],
) => ({
  // makes the rendered form say that a person sent it, who gets the preview
  questions: () => [],
  handle: (record: R, input: I, {ctx}: Submission) => receiveTable(ctx, deps, kind, about?.(record, input)),
  respond: (received: Received, _: R, ctx: Ctx) => respond(ctx, received),
})

/** Whoever saw no preview is told afterwards what was not read. */
async function respond(ctx: Ctx, {location, flash, created, reading}: Received): Promise<void> {
  if (!reading) return done(ctx, location, flash, created)
  const t = translatorFor(ctx)
  const unread = unreadColumns(reading)
  const values = {result: flash ? t(flash.key, flash.values) : '', names: shown(unread.join(', '))}
  await done(ctx, location, unread.length > 0 ? {key: 'table.takenWithout', values} : flash, created)
  if (!wantsJson(ctx)) return
  const remarks = reading.remarks.map(({problem}) => t(problem.key, problem.values))
  ctx.body = {...(ctx.body as object), imported: {unreadColumns: unread, remarks, notes: noteViews(reading, t)}}
}
