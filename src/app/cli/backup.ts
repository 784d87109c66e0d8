import {existsSync} from 'node:fs'
import {readFile} from 'node:fs/promises'
import {userInfo} from 'node:os'
import {consoleActor, type Deps, isRestoring, openDatabase, readConfig, redactDatabaseUrl} from '#core'
import {readKeys} from '#lib'
import {hasAnyAccount} from '#services/accounts'
import {
  backUpToFile,
  classifyRestoreError,
  isEarlierBackup,
  parseKeyFileForRestore,
  recordBackup,
  restoreBackup,
  saveRestoredKeys,
} from '#services/backup'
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
  usage: {'restore FILE [--key KEY_FILE]': 'restore', 'restore FILE --no-upgrade': 'restoreNoUpgrade'},
  async run(args) {
    const {positionals, values} = readArgs(args, {key: {type: 'string'}, 'no-upgrade': {type: 'boolean'}})
    const file = readFileArgument('restore', positionals)
    if (!existsSync(file)) throw new UsageError('noFile', {file})
    const keyFile = values.key === undefined ? undefined : await readFile(values.key).catch(() => null)
    if (keyFile === null) throw new UsageError('noFile', {file: values.key ?? ''})
    const {databaseUrl, migrationDatabaseUrl, secretFile, dataDir} = readConfig(loadEnvironment())
    const db = openDatabase(migrationDatabaseUrl ?? databaseUrl)
    try {
      const keys = keyFile ? parseKeyFileForRestore(keyFile) : readKeys(secretFile)
      if (await isRestoring(db)) printError(t('backup.again'))
      const restored = await restoreBackup(db, keys, file, {
        ...createMigrationProgressPrinter(lang),
        by: {actor: consoleActor(userInfo().username).name, address: null},
        onProgress: createBackupProgressPrinter(lang),
        dataDir,
        upgrades: !values['no-upgrade'],
        beforeFinish: () => saveRestoredKeys(secretFile, keys),
      })
      printResult(values.json, restored, () => [
        t('backup.restored', restored),
        t('backup.restoredAsOf', restored),
        t('backup.credentialsEnded'),
      ])
      return 0
    } catch (error) {
      const why = classifyRestoreError(error)
      if (!why) throw error
      printError(t(`backup.problem.${why}`, {file, secret: secretFile, database: redactDatabaseUrl(databaseUrl)}))
      if (why === 'otherKey') printError(t('backup.keyOption', {option: '--key'}))
      return 1
    } finally {
      await db.destroy()
    }
  },
}
