// Preparing the demo takes half a minute, so its files are prepared once and copied at every start.
import {createHash} from 'node:crypto'
import {cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync} from 'node:fs'
import {join, relative} from 'node:path'

/** Templates count too, because issued papers are stored as they were rendered. */
const programFolders = ['src', 'migrations', 'rules', 'views']

/** Changes with the day and with any file of the program in `root`, which is a checkout or the `dist` of a package. */
export function fingerprintOf(root: string, day: string): string {
  const files = programFolders
    .flatMap((folder) => readdirSync(join(root, folder), {recursive: true, withFileTypes: true}))
    .filter((entry) => entry.isFile())
    .map(({parentPath, name}) => join(parentPath, name))
  const hash = createHash('sha256').update(day)
  for (const file of [join(root, 'package.json'), ...files.sort()])
    hash.update(relative(root, file)).update(readFileSync(file))
  return hash.digest('hex').slice(0, 16)
}

/** Replaces the database and secret in `dataDir` by prepared ones. `write` runs only for a new fingerprint. */
export async function startAfresh(
  dataDir: string,
  fingerprint: string,
  write: (folder: string) => Promise<void>,
): Promise<void> {
  const copies = join(dataDir, 'prepared')
  const copy = join(copies, fingerprint)
  if (!existsSync(copy)) {
    rmSync(copies, {recursive: true, force: true})
    mkdirSync(copies, {recursive: true})
    // it gets its name only when it is whole, so an interrupted preparation is never used
    const unfinished = mkdtempSync(join(copies, 'unfinished-'))
    await write(unfinished)
    renameSync(unfinished, copy)
  }
  for (const file of ['mukda.db', 'mukda.db-wal', 'mukda.db-shm', 'secret']) rmSync(join(dataDir, file), {force: true})
  cpSync(copy, dataDir, {recursive: true})
}
