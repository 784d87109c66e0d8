import type {Deps, RecordKind} from '#core'
import {recordKinds} from '#core'
import {notFound} from '#lib'
import type {Ctx, Routes} from '#web'
import {fileById, isAmong} from './file.store.ts'
import {sendFile} from './send-file.ts'
import type {FileTable} from './tables.ts'

/**
 * `/files/<id>`, for whoever may read the record that the file belongs to. `?inline` shows a picture in the browser.
 */
export function fileRoutes(router: Routes, deps: Deps): void {
  router.get('/files/:id', (ctx) => download(ctx, deps))
}

async function download(ctx: Ctx, deps: Deps): Promise<void> {
  const {file, kind} = await readableFile(ctx, deps)
  await sendFile(ctx, deps, file, kind.confidential === true)
}

async function readableFile(ctx: Ctx, deps: Deps): Promise<{file: FileTable; kind: RecordKind}> {
  const file = await fileById(deps.db, String(ctx.params.id))
  const kind = file && recordKinds(deps).get(file.subject)
  const readable = kind?.readable(deps.db, ctx.state.caller.ability)
  if (!file || !kind || !readable || !(await isAmong(deps.db, file.id, readable))) throw notFound()
  return {file, kind}
}
