// Files and folders, where Windows differs.
import {mkdirSync, readFileSync} from 'node:fs'
import {dirname} from 'node:path'

/** One of the program's own files, with LF even where Git or an editor wrote CRLF. JSON needs no such care. */
export const readText = (file: string | URL): string => readFileSync(file, 'utf8').replaceAll('\r\n', '\n')

/** On Windows `mkdir` fails for the root of a drive, even with `recursive`. */
export const isRootFolder = (folder: string): boolean => dirname(folder) === folder

export function makePrivateFolder(folder: string): void {
  if (!isRootFolder(folder)) mkdirSync(folder, {recursive: true, mode: 0o700})
}
