import {existsSync} from 'node:fs'
import {type Deps, isRestoring, openDatabase, readConfig, redactDatabaseUrl} from '#core'
import {hasAnyAccount} from '#services/accounts'
import {backUpToFile, classifyRestoreError, isEarlierBackup, recordBackup, restoreBackup} from '#services/backup'
import {createDeps} from '../deps.ts'
import {modules} from '../modules.ts'
import {createBackupProgressPrinter, createMigrationProgressPrinter} from '../prepare.ts'
import {loadEnvironment} from '../start.ts'
import {type Command, lang, printError, printResult, readArgs, t, UsageError, withDeps} from './command.ts'
import {assertFileMayBeOverwritten, validateInstallationAndOutputFile} from './output-file.ts'

function readFileArgument(command: string, [file, ...rest]: string[]): string {
  if (file === undefined) throw new UsageError('incomplete', {command})
  if (rest.length > 0) throw new UsageError('tooMany', {said: rest.join(' ')})
  return file
}

async function writeBackup(deps: Deps, file: string) {
  await assertFileMayBeOverwritten(file, () => isEarlierBackup(deps, file), 'cli.notReplaced.backup')
  if (!(await hasAnyAccount(deps.db)))
    printError(t('backup.noAccounts', {database: redactDatabaseUrl(deps.config.databaseUrl)}))
  return backUpToFile(deps, file, createBackupProgressPrinter(lang))
}

export const backupCommand: Command = {
  usage: {'backup FILE': 'backup'},
  async run(args) {
    const {positionals, values} = readArgs(args, {})
    const file = readFileArgument('backup', positionals)
    await validateInstallationAndOutputFile(file)
    const made = await withDeps(
      async (deps, caller) => {
        const written = await writeBackup(deps, file)
        await recordBackup(deps, caller, written)
        return written
      },
      {onOldData: (deps) => writeBackup(deps, file)},
    )
    printResult(values.json, made, () => [t('backup.done', made)])
    return 0
  },
}

export const restoreCommand: Command = {
  usage: {'restore FILE': 'restore', 'restore FILE --no-upgrade': 'restoreNoUpgrade'},
  async run(args) {
    const {positionals, values} = readArgs(args, {'no-upgrade': {type: 'boolean'}})
    const file = readFileArgument('restore', positionals)
    if (!existsSync(file)) throw new UsageError('noFile', {file})
    const config = readConfig(loadEnvironment())
    const deps = createDeps({...config, logLevel: 'error'}, modules, {
      db: openDatabase(config.migrationDatabaseUrl ?? config.databaseUrl),
    })
    try {
      if (await isRestoring(deps.db)) printError(t('backup.again'))
      const restored = await restoreBackup(deps.db, deps.keys, file, {
        ...createMigrationProgressPrinter(lang),
        onProgress: createBackupProgressPrinter(lang),
        upgrades: !values['no-upgrade'],
      })
      printResult(values.json, restored, () => [t('backup.restored', restored), t('backup.restoredAsOf', restored)])
      return 0
    } catch (error) {
      const why = classifyRestoreError(error)
      if (!why) throw error
      printError(
        t(`backup.problem.${why}`, {file, secret: config.secretFile, database: redactDatabaseUrl(config.databaseUrl)}),
      )
      return 1
    } finally {
      await deps.db.destroy()
    }
  },
}
