// The backup that is made before an upgrade, as the way back.
import {hash} from 'node:crypto'
import {mkdir, readdir} from 'node:fs/promises'
import {join} from 'node:path'
import {type Deps, seenMigrations} from '#core'
import {isRootFolder} from '#lib'
import {trailExtent} from './backup.store.ts'
import {checkBackup, makeBackup} from './backup.ts'

/**
 * The copy is named after the state of the trail, which all work changes and no migration does. So an upgrade that
 * starts again finds its first copy, unless the office has worked in between.
 * @returns its file @throws Error with the reason for each folder
 */
export async function copyBeforeUpgrade(deps: Pick<Deps, 'config' | 'db' | 'keys' | 'clock'>): Promise<string> {
  const {config, db, keys} = deps
  const seen = await seenMigrations(db)
  const ending = `-${hash('sha256', await trailExtent(db)).slice(0, 8)}.backup`
  // a backup disk that is away must not close the office
  const folders = [config.backupDir ?? [], config.dataDir].flat()
  for (const folder of folders)
    for (const name of await readdir(folder).catch(() => [])) {
      const head = name.endsWith(ending) && (await checkBackup(join(folder, name), keys).catch(() => null))
      if (head && head.migrations.length <= seen.length) return join(folder, name)
    }
  const name = `before-upgrade-0.${Number.parseInt(seen.at(-1) ?? '', 10)}${ending}`
  const reasons: string[] = []
  for (const folder of folders)
    try {
      if (!isRootFolder(folder)) await mkdir(folder, {recursive: true, mode: 0o700})
      return (await makeBackup(deps, join(folder, name))).file
    } catch (error) {
      reasons.push(`${folder}: ${(error as Error).message}`)
    }
  throw new Error(reasons.join('; '))
}
