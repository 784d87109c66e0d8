import {hash} from 'node:crypto'
import {readFileSync, renameSync, writeFileSync} from 'node:fs'
import {getCompileCacheDir} from 'node:module'
import {join} from 'node:path'

/**
 * Caches the result of a slow `make` function across restarts, in Node's compile cache folder. Pass the caller's
 * `import.meta.url` as `module`. The text is regenerated when that file or any of `sources` changes.
 */
export function cacheTextOnDisk(name: string, module: string, sources: readonly string[], make: () => string): string {
  const folder = getCompileCacheDir()
  if (!folder) return make()
  const key = hash('sha256', [readFileSync(new URL(module), 'utf8'), ...sources].join('\0'))
  const file = join(folder, name)
  const cached = tryReadFile(file)
  if (cached?.startsWith(key)) return cached.slice(key.length)
  const made = make()
  write(file, key + made)
  return made
}

function tryReadFile(file: string): string | null {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return null
  }
}

/** Writes atomically, because another process may be reading. If the folder is not writable, nothing is cached. */
function write(file: string, text: string): void {
  try {
    const written = `${file}.${process.pid}`
    writeFileSync(written, text)
    renameSync(written, file)
  } catch {}
}
