// File and folder operations that need special handling on Windows.
import {mkdirSync, readFileSync} from 'node:fs'
import {dirname} from 'node:path'

/**
 * Reads one of Mukda's own text files, converting any CRLF from Git or an editor to LF. JSON files do not need this.
 */
export const readText = (file: string | URL): string => readFileSync(file, 'utf8').replaceAll('\r\n', '\n')

/** Whether a folder is a file system root. On Windows, `mkdir` fails for the root of a drive, even with `recursive`. */
export const isRootFolder = (folder: string): boolean => dirname(folder) === folder

export function makePrivateFolder(folder: string): void {
  if (!isRootFolder(folder)) mkdirSync(folder, {recursive: true, mode: 0o700})
}
