// The files that an office adds to its data folder, which a backup holds beside the database.
import {existsSync} from 'node:fs'
import {mkdir, readdir, readFile, stat, writeFile} from 'node:fs/promises'
import {dirname, join, sep} from 'node:path'
import {replaceFile} from '#lib'

/** Base64 contents by their path below the data folder. */
export type OfficeFiles = Record<string, string>

/** Matches a yearly list, `duties/<kind>/<fiscal year>.json`. No other path is read or written. */
const yearlyListPath = /^duties\/[\w-]+\/\d{4}\.json$/

export async function readOfficeFiles(dataDir: string): Promise<OfficeFiles> {
  const folder = join(dataDir, 'duties')
  const files: OfficeFiles = {}
  for (const name of existsSync(folder) ? await readdir(folder, {recursive: true}) : []) {
    const path = `duties/${name.replaceAll(sep, '/')}`
    if (yearlyListPath.test(path) && (await stat(join(dataDir, path))).isFile())
      files[path] = await readFile(join(dataDir, path), 'base64')
  }
  return files
}

/** Writes a backup's files. A file that is already there is left alone, because it may be newer. */
export async function restoreOfficeFiles(dataDir: string, files: OfficeFiles): Promise<void> {
  for (const [path, content] of Object.entries(files)) {
    const file = join(dataDir, path)
    if (!yearlyListPath.test(path) || existsSync(file)) continue
    await mkdir(dirname(file), {recursive: true})
    await replaceFile(file, (temporaryFile) => writeFile(temporaryFile, content, 'base64'))
  }
}
