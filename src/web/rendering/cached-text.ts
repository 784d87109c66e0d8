import {hash} from 'node:crypto'
import {readFileSync, renameSync, writeFileSync} from 'node:fs'
import {getCompileCacheDir} from 'node:module'
import {join} from 'node:path'

/**
 * Caches a text that is slow to make, for the next start, in Node's compile cache folder. It is made anew when its
 * `sources` have changed, or the module that makes it (`import.meta.url`).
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
