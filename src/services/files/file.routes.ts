import type {Parts, RecordKind} from '#core'
import {notFound} from '#lib'
import type {Ctx, Routes} from '#web'
import {fileById, isAmong} from './file.store.ts'
import {sendFile} from './send-file.ts'
import type {FileTable} from './tables.ts'

/**
 * `/files/<id>`, for whoever may read the record that the file belongs to. `?inline` shows a picture in the browser.
 */
export function fileRoutes(router: Routes, parts: Parts): void {
  router.get('/files/:id', (ctx) => download(ctx as Ctx, parts))
}

async function download(ctx: Ctx, parts: Parts): Promise<void> {
  const {file, kind} = await readableFile(ctx, parts)
  await sendFile(ctx, parts, file, kind.confidential === true)
}

async function readableFile(ctx: Ctx, parts: Parts): Promise<{file: FileTable; kind: RecordKind}> {
  const file = await fileById(parts.db, String(ctx.params.id))
  const kind = file && parts.slices.map((slice) => slice.records?.[file.subject]).find(Boolean)
  const readable = kind?.readable(parts.db, ctx.state.caller.ability)
  if (!file || !kind || !readable || !(await isAmong(parts.db, file.id, readable))) throw notFound()
  return {file, kind}
}
