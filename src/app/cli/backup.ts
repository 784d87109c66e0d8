import {existsSync} from 'node:fs'
import {type Deps, isRestoring, openDatabase, readConfig, shownUrl} from '#core'
import {anyAccount} from '#services/accounts'
import {isEarlierBackup, makeBackup, recordBackup, restoreBackup, whyNot} from '#services/backup'
import {createDeps} from '../deps.ts'
import {modules} from '../modules.ts'
import {printBackupProgress, printedProgress} from '../prepare.ts'
import {loadEnvironment} from '../start.ts'
import {answer, type Command, lang, printError, readArgs, t, WrongUse, withDeps} from './command.ts'
import {protectExistingFile, validateOutputCommand} from './output-file.ts'

function fileOf(command: string, [file, ...rest]: string[]): string {
  if (file === undefined) throw new WrongUse('incomplete', {command})
  if (rest.length > 0) throw new WrongUse('tooMany', {said: rest.join(' ')})
  return file
}

async function writeBackup(deps: Deps, file: string) {
  await protectExistingFile(file, () => isEarlierBackup(deps, file), 'cli.notReplaced.backup')
  if (!(await anyAccount(deps.db))) printError(t('backup.noAccounts', {database: shownUrl(deps.config.databaseUrl)}))
  return makeBackup(deps, file, printBackupProgress(lang))
}

export const backup: Command = {
  usage: {'backup FILE': 'backup'},
  async run(args) {
    const {positionals, values} = readArgs(args, {})
    const file = fileOf('backup', positionals)
    await validateOutputCommand(file)
    const made = await withDeps(
      async (deps, caller) => {
        const written = await writeBackup(deps, file)
        await recordBackup(deps, caller, written)
        return written
      },
      {onOldData: (deps) => writeBackup(deps, file)},
    )
    answer(values.json, made, () => [t('backup.done', made)])
    return 0
  },
}

export const restore: Command = {
  usage: {'restore FILE': 'restore', 'restore FILE --no-upgrade': 'restoreNoUpgrade'},
  async run(args) {
    const {positionals, values} = readArgs(args, {'no-upgrade': {type: 'boolean'}})
    const file = fileOf('restore', positionals)
    if (!existsSync(file)) throw new WrongUse('noFile', {file})
    const config = readConfig(loadEnvironment())
    const deps = createDeps({...config, logLevel: 'error'}, modules, {
      db: openDatabase(config.migrationDatabaseUrl ?? config.databaseUrl),
    })
    try {
      if (await isRestoring(deps.db)) printError(t('backup.again'))
      const restored = await restoreBackup(deps.db, deps.keys, file, {
        ...printedProgress(lang),
        onProgress: printBackupProgress(lang),
        upgrades: !values['no-upgrade'],
      })
      answer(values.json, restored, () => [t('backup.restored', restored), t('backup.restoredAsOf', restored)])
      return 0
    } catch (error) {
      const why = whyNot(error)
      if (!why) throw error
      printError(t(`backup.problem.${why}`, {file, secret: config.secretFile, database: shownUrl(config.databaseUrl)}))
      return 1
    } finally {
      await deps.db.destroy()
    }
  },
}
