import {openDatabase, readConfig} from '#core'
import {upgradeDatabase} from '../prepare.ts'
import {loadEnvironment} from '../start.ts'
import {type Command, lang, printResult, readArgs, t} from './command.ts'

export const migrateCommand: Command = {
  usage: {migrate: 'migrate', 'migrate --no-copy': 'migrateNoCopy'},
  async run(args) {
    const {values} = readArgs(args, {'no-copy': {type: 'boolean'}})
    const config = readConfig(loadEnvironment())
    const db = openDatabase(config.migrationDatabaseUrl ?? config.databaseUrl)
    try {
      const done = await upgradeDatabase(config, db, {lang, makesCopy: !values['no-copy']})
      printResult(values.json, {migrations: done}, () => (done.length > 0 ? done : [t('cli.upToDate')]))
      return 0
    } finally {
      await db.destroy()
    }
  },
}
