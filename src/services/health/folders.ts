// Tests Mukda's folders by writing a file. Permissions alone do not reveal a full disk or a disconnected network share.
import {access, constants, rm, stat, writeFile} from 'node:fs/promises'
import {dirname, join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import {type Config, listOutputFolders, translator} from '#core'
import {newId} from '#lib'
import {describeErrorCause} from '#services/jobs'
import type {Lang} from '#thai'

type Fault = NodeJS.ErrnoException

const isFile = async (path: string) => (await stat(path).catch(() => null))?.isFile()

/**
 * Rethrows a write error unless the folder is merely missing and its nearest existing ancestor is writable. Such a
 * folder is created on demand.
 */
async function throwUnlessCreatable(folder: string, error: Fault): Promise<void> {
  const above = dirname(folder)
  if (error.code !== 'ENOENT' || above === folder) throw error
  // Windows also reports ENOENT when part of the path is a file.
  if ((await isFile(folder)) || (await isFile(above))) throw Object.assign(error, {code: 'ENOTDIR'})
  await access(above, constants.W_OK).catch((next) => throwUnlessCreatable(above, next))
}

function tryWriting(folder: string): Promise<void> {
  const file = join(folder, `.mukda-${newId()}`)
  return writeFile(file, 'x', {flag: 'wx'})
    .finally(() => rm(file).catch(() => {}))
    .catch((error) => throwUnlessCreatable(folder, error))
}

const writeTimeoutMs = 5000

/**
 * The write test in progress for each folder. Only one runs at a time, because each attempt on a hanging network share
 * blocks one of Node's four file system threads.
 */
const pendingWriteTests = new Map<string, Promise<string | null>>()

/** Tries to write to a folder, and returns the error code, or null if the write succeeded. */
export function findWriteErrorCode(folder: string): Promise<string | null> {
  const attempt = pendingWriteTests.getOrInsertComputed(folder, () =>
    tryWriting(folder)
      .then(
        () => null,
        (error: Fault) => error.code ?? error.name,
      )
      .finally(() => pendingWriteTests.delete(folder)),
  )
  return Promise.race([attempt, pause(writeTimeoutMs, 'ETIMEDOUT', {ref: false})])
}

/** Why a folder cannot be written to; null if it can. */
export async function findFolderProblem(setting: string, folder: string, lang: Lang): Promise<string | null> {
  const code = await findWriteErrorCode(folder)
  if (code === null) return null
  const t = translator(lang)
  const {key, values} = describeErrorCause({code})
  return t('health.folders.unwritable', {setting, folder, why: t(key, values)})
}

/** One sentence for each folder that cannot be written to. */
export async function listFolderProblems(config: Config, lang: Lang): Promise<string[]> {
  const found = await Promise.all(
    listOutputFolders(config).map(([name, folder]) => findFolderProblem(name, folder, lang)),
  )
  return found.filter((line) => line !== null)
}
