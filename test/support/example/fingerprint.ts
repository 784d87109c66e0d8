import {hash} from 'node:crypto'
import {readdirSync, readFileSync, statSync} from 'node:fs'

/** Returns a hash of a file's content, or of the names of all files in a folder. */
export function hashFileOrFolderListing(path: string): string {
  const stats = statSync(path, {throwIfNoEntry: false})
  if (!stats) return 'absent'
  return hash('sha1', stats.isDirectory() ? readdirSync(path, {recursive: true}).sort().join('\n') : readFileSync(path))
}
