// Remembers which test files failed, for `--failed`. A file stays on the list until it passes in the same part, so a
// run of other files loses nothing.
import {existsSync, mkdirSync, readFileSync, writeFileSync} from 'node:fs'
import {dirname, join} from 'node:path'
import type {TestSuitePart} from './parts.ts'

/** A test file and the part in which it runs. One file can pass on the embedded database and fail on MariaDB. */
export type FileInPart = {file: string; part: TestSuitePart}

const usualList = join('node_modules', '.cache', 'mukda-test', 'failed.json')

/** Lists the files that failed when they last ran, except those that have since been renamed or deleted. */
export function readFailedFiles(list = usualList): FileInPart[] {
  const failed: FileInPart[] = existsSync(list) ? JSON.parse(readFileSync(list, 'utf8')) : []
  return failed.filter(({file}) => existsSync(file))
}

/** Updates the list after a process has run the files in `ran`, of which those named in `failed` did not pass. */
export function rememberFailedFiles(ran: readonly FileInPart[], failed: readonly string[], list = usualList): void {
  const others = readFailedFiles(list).filter(
    (old) => !ran.some(({file, part}) => file === old.file && part === old.part),
  )
  mkdirSync(dirname(list), {recursive: true})
  writeFileSync(list, JSON.stringify([...others, ...ran.filter(({file}) => failed.includes(file))]))
}
