// Writes a file under a temporary name and renames it when it is complete, so that a failure damages no earlier file.
import {readdir, rename, rm, stat, utimes, writeFile} from 'node:fs/promises'
import {dirname, join} from 'node:path'
import {dayMs} from './clock.ts'
import {newId} from './ids.ts'

/** Creates the temporary file, fills it and closes it. */
type Write<T> = (temporaryFile: string) => Promise<T>

/** Writes `file`. An earlier file of that name is replaced only after `write` has succeeded. */
export function replaceFile<T>(file: string, write: Write<T>): Promise<T> {
  return withTemporaryFile(file, async (temporaryFile) => {
    const result = await write(temporaryFile)
    await rename(temporaryFile, file)
    return result
  })
}

/** Writes a file under the first of `pathFor(1)`, `pathFor(2)`, … that does not exist. No file is ever replaced. */
export function createNumberedFile<T>(
  pathFor: (number: number) => string,
  write: Write<T>,
): Promise<T & {file: string}> {
  return withTemporaryFile(pathFor(1), async (temporaryFile) => {
    const result = await write(temporaryFile)
    const file = await reserveFreePath(pathFor)
    try {
      await rename(temporaryFile, file)
    } catch (error) {
      await rm(file, {force: true})
      throw error
    }
    return {file, ...result}
  })
}

/**
 * Reserves the first free path by creating an empty file there, so that no other process takes it. A hard link would
 * also work, but many USB disks do not support them.
 */
async function reserveFreePath(pathFor: (number: number) => string): Promise<string> {
  for (let number = 1; ; number++) {
    try {
      await writeFile(pathFor(number), '', {flag: 'wx', mode: 0o600})
      return pathFor(number)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    }
  }
}

const temporaryName = /^\.mukda-[0-9A-Z]{26}\.unfinished$/

/** A temporary file is touched this often while in use, because verifying a large backup writes nothing for minutes. */
const touchIntervalMs = 5000

/**
 * Runs `use` with a unique temporary path next to `file`, and removes it afterwards. It is unique because two processes
 * may write the same file at once.
 */
async function withTemporaryFile<T>(file: string, use: Write<T>): Promise<T> {
  const folder = dirname(file)
  await removeAbandonedFiles(folder, dayMs)
  const temporaryFile = join(folder, `.mukda-${newId()}.unfinished`)
  const touch = () => utimes(temporaryFile, new Date(), new Date()).catch(() => {})
  const timer = setInterval(touch, touchIntervalMs).unref()
  try {
    return await use(temporaryFile)
  } finally {
    clearInterval(timer)
    await rm(temporaryFile, {force: true})
  }
}

/**
 * Removes the temporary files that no process has touched for half a minute. Use it only when their room is needed,
 * because the write of a process that has merely stalled then fails.
 */
export const removeIdleTemporaryFiles = (folder: string): Promise<void> =>
  removeAbandonedFiles(folder, 6 * touchIntervalMs)

/** Removes temporary files left by a crash: those last modified more than `idleMs` ago, or as far in the future. */
async function removeAbandonedFiles(folder: string, idleMs: number): Promise<void> {
  const names = await readdir(folder).catch(() => [])
  for (const name of names.filter((each) => temporaryName.test(each))) {
    const file = join(folder, name)
    try {
      if (Math.abs(Date.now() - (await stat(file)).mtimeMs) > idleMs) await rm(file)
    } catch {
      // Ignore a failure to delete an old temporary file. It may belong to another user or have just been renamed, and
      // neither should stop the current write.
    }
  }
}
