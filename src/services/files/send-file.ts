import {Readable} from 'node:stream'
import {type Deps, recordReadAccess} from '#core'
import {inlineMediaTypes} from '#lib/file-kinds'
import type {Ctx} from '#web'
import {readFileName, streamFileContent} from './file.actions.ts'
import type {PublishedFile} from './public-copy.ts'
import {streamRendition} from './rendition.ts'
import type {FileTable} from './tables.ts'

/** Sends a file; the caller must have checked the permission. Downloads of confidential or sealed files are logged. */
export async function sendFile(
  ctx: Ctx,
  deps: Deps,
  file: FileTable,
  confidential: boolean,
  {name = readFileName(deps, file), asPdf}: {name?: string; asPdf?: Uint8Array} = {},
): Promise<void> {
  if (confidential || file.sealed) await recordFileDownload(ctx, deps, file)
  const content = asPdf ? [asPdf] : streamFileContent(deps, file.id)
  sendContent(
    ctx,
    asPdf ? {name: `${name}.pdf`, mediaType: 'application/pdf', size: asPdf.length} : {...file, name},
    content,
  )
}

/** Sends the public copy of a file. Visitors without an account never get a file as it was uploaded. */
export const sendPublicCopy = (ctx: Ctx, deps: Deps, {file, copy}: PublishedFile): void =>
  sendContent(ctx, {...file, size: copy.size ?? 0}, streamRendition(deps, file, copy))

function sendContent(
  ctx: Ctx,
  file: Pick<FileTable, 'name' | 'mediaType' | 'size'>,
  content: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
): void {
  const inline = ctx.query.inline !== undefined && inlineMediaTypes.has(file.mediaType)
  ctx.status = 200
  ctx.attachment(file.name, {type: inline ? 'inline' : 'attachment', fallback: 'attachment'})
  ctx.type = file.mediaType
  ctx.length = file.size
  // The content may come from anybody, so it must not run as a page of this site.
  ctx.set('Content-Security-Policy', "default-src 'none'; sandbox")
  ctx.set('X-Content-Type-Options', 'nosniff')
  ctx.body = Readable.from(content)
}

export const recordFileDownload = (ctx: Ctx, deps: Deps, {id, name, sealed, subject, subjectId, unitId}: FileTable) =>
  recordReadAccess(deps, ctx.state.caller, async (tx) =>
    tx.record({
      type: 'files.file.downloaded',
      subject,
      subjectId,
      unitId,
      after: sealed ? {fileId: id} : {file: name, fileId: id},
    }),
  )
