import {hash} from 'node:crypto'
import {readdirSync, readFileSync, statSync} from 'node:fs'

/** Changes when a file's content does, or the names below a folder. */
export function fingerprint(path: string): string {
  const stats = statSync(path, {throwIfNoEntry: false})
  if (!stats) return 'absent'
  return hash('sha1', stats.isDirectory() ? readdirSync(path, {recursive: true}).sort().join('\n') : readFileSync(path))
}
