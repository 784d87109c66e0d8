import {mkdtempSync, rmSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'

export const isWindows = process.platform === 'win32'

/**
 * Deletes a folder. Errors are ignored on Windows, which cannot delete a file that a database or virus scanner still
 * has open.
 */
export function removeFolder(folder: string): void {
  try {
    rmSync(folder, {recursive: true, force: true})
  } catch (error) {
    if (!isWindows) throw error
  }
}

/** Creates an empty folder that is deleted when the test ends, or when the process exits if no test is given. */
export function tempFolder(t?: {teardown(remove: () => void): unknown}): string {
  const folder = mkdtempSync(join(tmpdir(), 'mukda-'))
  if (t) t.teardown(() => removeFolder(folder))
  else process.on('exit', () => removeFolder(folder))
  return folder
}
