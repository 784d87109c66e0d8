import {mkdtempSync, rmSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'

export const isWindows = process.platform === 'win32'

/** Windows deletes no file that a database or a virus scanner still has open. What is left there fails no test. */
export function removeFolder(folder: string): void {
  try {
    rmSync(folder, {recursive: true, force: true})
  } catch (error) {
    if (!isWindows) throw error
  }
}

/** An empty folder, removed when the test ends or, without a test, the process. */
export function tempFolder(t?: {teardown(remove: () => void): unknown}): string {
  const folder = mkdtempSync(join(tmpdir(), 'mukda-'))
  if (t) t.teardown(() => removeFolder(folder))
  else process.on('exit', () => removeFolder(folder))
  return folder
}
