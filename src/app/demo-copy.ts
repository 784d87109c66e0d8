// Keeps the demo's folder. Writing the example through the actions takes long, so its files are written once and copied
// at every start.
import {createHash} from 'node:crypto'
import {copyFileSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync} from 'node:fs'
import {rm} from 'node:fs/promises'
import {basename, dirname, join, relative} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'

/**
 * The folders that are hashed to tell whether the cached demo data is out of date. `views` is included, because the
 * demo stores documents that were rendered from its templates.
 */
const programFolders = ['src', 'migrations', 'rules', 'views']

/**
 * Hashes the date and all program files under `root`, which is a checkout or a package's `dist`. The hash identifies a
 * prepared demo.
 */
export function calculateDemoFingerprint(root: string, day: string): string {
  const files = programFolders
    .flatMap((folder) => readdirSync(join(root, folder), {recursive: true, withFileTypes: true}))
    .filter((entry) => entry.isFile())
    .map(({parentPath, name}) => join(parentPath, name))
  const hash = createHash('sha256').update(day)
  for (const file of [join(root, 'package.json'), ...files.sort()])
    hash.update(relative(root, file)).update(readFileSync(file))
  return hash.digest('hex').slice(0, 16)
}

type FolderWriter = (folder: string) => Promise<void>

/** How often a move or removal is retried. On Windows, a virus scanner briefly locks new files. */
const maxRetries = 10

const removeRecursively = (path: string) => rm(path, {recursive: true, force: true, maxRetries})

async function rename(from: string, to: string): Promise<void> {
  for (let retries = 0; ; retries += 1) {
    try {
      return renameSync(from, to)
    } catch (error) {
      if (process.platform !== 'win32' || retries === maxRetries) throw error
      await pause(1000)
    }
  }
}

/**
 * Creates the folder's content with `write`, unless the folder already has a database. `write` must close its files.
 */
export async function prepareFolderOnce(folder: string, write: FolderWriter): Promise<void> {
  if (existsSync(join(folder, 'mukda.db'))) return
  const parent = dirname(folder)
  const prefix = `${basename(folder)}-unfinished-`
  mkdirSync(parent, {recursive: true})
  for (const name of readdirSync(parent)) if (name.startsWith(prefix)) await removeRecursively(join(parent, name))
  // Write to a temporary folder and rename it when complete, so that an interrupted preparation is never used.
  const unfinished = mkdtempSync(join(parent, prefix))
  await write(unfinished)
  await removeRecursively(folder)
  await rename(unfinished, folder)
}

/** Creates the folder, and removes the database and keys of an earlier start from it. */
export async function emptyDemoFolder(folder: string): Promise<void> {
  mkdirSync(folder, {recursive: true})
  for (const file of ['mukda.db', 'mukda.db-wal', 'mukda.db-shm', 'secret']) await removeRecursively(join(folder, file))
}

/**
 * Resets the demo by copying a cached database and secret file into `dataDir`. If no cached copy exists for
 * `fingerprint`, `write` is first called to create one.
 */
export async function resetDemoData(dataDir: string, fingerprint: string, write: FolderWriter): Promise<void> {
  const copies = join(dataDir, 'prepared')
  const copy = join(copies, fingerprint)
  if (!existsSync(copy)) await removeRecursively(copies)
  await prepareFolderOnce(copy, write)
  await emptyDemoFolder(dataDir)
  for (const file of readdirSync(copy)) copyFileSync(join(copy, file), join(dataDir, file))
}
