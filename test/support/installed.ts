import {existsSync} from 'node:fs'
import {delimiter, join} from 'node:path'
import {isWindows} from './folder.ts'

/** Where a program is on this machine, if it is. Servers may be outside the path of ordinary users. */
export const installed = (name: string): string | undefined =>
  (process.env.PATH ?? '')
    .split(delimiter)
    .concat('/usr/sbin')
    .map((folder) => join(folder, isWindows ? `${name}.exe` : name))
    .find((file) => existsSync(file))
