// Gives an enclosure's text to the reader. The text is never stored, and that of a secret file is not cached.
import type {Deps} from '#core'
import {type FlowPages, readFlowInWorker} from '#lib/pdf'
import {
  type FileConversionMetadata,
  type FileTable,
  loadRenditionBytes,
  nullIfUnreadable,
  readWholeFile,
} from '#services/files'

const cache = new Map<string, Promise<FlowPages>>()
const maxCached = 20
const cacheLifetimeMs = 60 * 60_000

const wordType = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document'

type Enclosure = {file: FileTable; rendition: FileConversionMetadata | undefined; isSecret: boolean}

function extract(deps: Deps, {file, rendition}: Enclosure): Promise<FlowPages | null> {
  if (rendition?.outcome === 'pdf' || rendition?.outcome === 'converted')
    return readFlowInWorker('pdf', () => loadRenditionBytes(deps, file, rendition))
  if (file.mediaType !== wordType) return Promise.resolve([])
  return readFlowInWorker('docx', () => readWholeFile(deps, file.id).catch(nullIfUnreadable))
}

/** The caller must check that the user may read the file. */
export async function loadEnclosureText(deps: Deps, enclosure: Enclosure): Promise<FlowPages> {
  const key = `${enclosure.file.id} ${enclosure.rendition?.outcome}`
  if (enclosure.isSecret) {
    cache.delete(key)
    return (await extract(deps, enclosure)) ?? []
  }
  return cache.getOrInsertComputed(key, async () => {
    for (const oldest of cache.keys()) if (cache.size >= maxCached) cache.delete(oldest)
    let pages: FlowPages | null = null
    try {
      pages = await extract(deps, enclosure)
      return pages ?? []
    } finally {
      if (pages) setTimeout(() => cache.delete(key), cacheLifetimeMs).unref()
      else cache.delete(key)
    }
  })
}
