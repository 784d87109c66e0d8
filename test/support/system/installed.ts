import {existsSync} from 'node:fs'
import {delimiter, join} from 'node:path'
import {isWindows} from './folder.ts'

/**
 * Returns the path of an installed program, or undefined. Also searches /usr/sbin, because servers may be outside an
 * ordinary user's PATH.
 */
export const findInstalledProgram = (name: string): string | undefined =>
  (process.env.PATH ?? '')
    .split(delimiter)
    .concat('/usr/sbin')
    .map((folder) => join(folder, isWindows ? `${name}.exe` : name))
    .find((file) => existsSync(file))
