// Guards the commands that write the installation's data to a file, which may already exist and may be the only copy.
import {existsSync} from 'node:fs'
import {access, constants, stat} from 'node:fs/promises'
import {dirname} from 'node:path'
import {embeddedDatabaseFile, listAppliedMigrations, openDatabase, readConfig, redactDatabaseUrl} from '#core'
import {loadEnvironment} from '../start.ts'
import {t, UsageError} from './command.ts'

/**
 * Checks that an installation exists and that the output file is writable. Call this before `withDeps`, which would
 * create an empty installation if the command was run from the wrong folder.
 * @throws UsageError if either check fails
 */
export async function validateInstallationAndOutputFile(file: string): Promise<void> {
  // Warnings are suppressed here, because `withDeps` reads the settings again and prints them.
  const {databaseUrl} = readConfig(loadEnvironment(), {warn: () => {}})
  if (!(await isInstalled(databaseUrl)))
    throw new UsageError('noInstallation', {database: redactDatabaseUrl(databaseUrl)})
  if (!(await isWritable(file))) throw new UsageError('unwritable', {file})
}

async function isInstalled(databaseUrl: string): Promise<boolean> {
  const file = embeddedDatabaseFile(databaseUrl)
  if (file !== null && !existsSync(file)) return false
  const db = openDatabase(databaseUrl)
  const migrations = await listAppliedMigrations(db).finally(() => db.destroy())
  return migrations.length > 0
}

async function isWritable(file: string): Promise<boolean> {
  if (existsSync(file)) return (await stat(file)).isFile()
  return access(dirname(file), constants.W_OK).then(
    () => true,
    () => false,
  )
}

/**
 * Refuses to overwrite a file whose content would be lost. A missing or empty file needs no protection.
 * @param isSuperseded whether the new file makes the existing file unnecessary
 * @param messageKey explains the refusal
 */
export async function assertFileMayBeOverwritten(
  file: string,
  isSuperseded: () => Promise<boolean>,
  messageKey: string,
): Promise<void> {
  if (!existsSync(file) || (await stat(file)).size === 0) return
  if (!(await isSuperseded())) throw new Error(t(messageKey, {file}))
}
