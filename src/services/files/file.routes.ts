import type {Deps, RecordKind} from '#core'
import {recordKinds} from '#core'
import {notFound} from '#lib'
import {listDraftFileIds} from '#services/history'
import type {Ctx, Routes} from '#web'
import {readFileName} from './file.actions.ts'
import {fileById, isFileRecordReadable} from './file.store.ts'
import {loadConvertedPdf} from './rendition.ts'
import {sendFile} from './send-file.ts'
import type {FileTable} from './tables.ts'

/**
 * Registers the download route `/files/<id>`. The user must be allowed to read both the record that owns the file and
 * all information in the file. `?inline` displays an image in the browser, and `?pdf` returns an Office document
 * converted to PDF.
 */
export function fileRoutes(router: Routes, deps: Deps): void {
  router.get('/files/:id', (ctx) => download(ctx, deps))
}

async function download(ctx: Ctx, deps: Deps): Promise<void> {
  const {file, kind} = await readableFile(ctx, deps)
  const own = readFileName(deps, file)
  const name = (await kind.downloadName?.(deps.db, file, own)) ?? own
  const pdf = ctx.query.pdf === undefined ? {} : {asPdf: await loadConvertedPdf(deps, file)}
  await sendFile(ctx, deps, file, kind.confidential === true, {name, ...pdf})
}

async function readableFile(ctx: Ctx, deps: Deps): Promise<{file: FileTable; kind: RecordKind}> {
  const file = await fileById(deps.db, String(ctx.params.id))
  const kind = file && recordKinds(deps).get(file.subject)
  const readable = (kind?.filesReadable ?? kind?.readable)?.(deps.db, ctx.state.caller.ability)
  if (!file || !kind || !readable || !(await isFileRecordReadable(deps.db, file.id, readable))) throw notFound()
  if (await kind.hidesFiles?.(deps, ctx.state.caller.ability, file.subjectId, file.id)) throw notFound()
  if (file.replacedBy && (await listDraftFileIds(deps.db, ctx.state.caller, kind, file)).includes(file.id))
    throw notFound()
  return {file, kind}
}
