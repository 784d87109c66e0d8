import {existsSync} from 'node:fs'
import {isRestoring, openDatabase, readConfig, shownUrl} from '#core'
import {recordedBackup, restoreBackup, whyNot} from '#services/backup'
import {createDeps} from '../deps.ts'
import {modules} from '../modules.ts'
import {loadEnvironment} from '../start.ts'
import {answer, type Command, type Exit, printError, readArgs, t, WrongUse, withDeps} from './command.ts'

function fileOf(command: string, args: string[]) {
  const {positionals, values} = readArgs(args, {})
  const [file, ...rest] = positionals
  if (file === undefined) throw new WrongUse('incomplete', {command})
  if (rest.length > 0) throw new WrongUse('tooMany', {said: rest.join(' ')})
  return {file, json: values.json}
}

export const backup: Command = {
  usage: {'backup FILE': 'backup'},
  run(args) {
    const {file, json} = fileOf('backup', args)
    return withDeps<Exit>(async (deps, caller) => {
      const made = await recordedBackup(deps, caller, file)
      answer(json, made, () => [t('backup.done', made)])
      return 0
    })
  },
}

export const restore: Command = {
  usage: {'restore FILE': 'restore'},
  async run(args) {
    const {file, json} = fileOf('restore', args)
    if (!existsSync(file)) throw new WrongUse('noFile', {file})
    const config = readConfig(loadEnvironment())
    const deps = createDeps({...config, logLevel: 'error'}, modules, {
      db: openDatabase(config.migrationDatabaseUrl ?? config.databaseUrl),
    })
    try {
      if (await isRestoring(deps.db)) printError(t('backup.again'))
      const restored = await restoreBackup(deps.db, deps.keys, file)
      answer(json, restored, () => [t('backup.restored', restored)])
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
