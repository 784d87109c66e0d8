import {migrate as migrateDatabase, openDatabase, readConfig} from '#core'
import {loadEnvironment} from '../start.ts'
import {answer, type Command, readArgs, t} from './command.ts'

export const migrate: Command = {
  usage: {migrate: 'migrate'},
  async run(args) {
    const {values} = readArgs(args, {})
    const config = readConfig(loadEnvironment())
    const db = openDatabase(config.migrationDatabaseUrl ?? config.databaseUrl)
    try {
      const done = await migrateDatabase(db)
      answer(values.json, {migrations: done}, () => (done.length > 0 ? done : [t('cli.upToDate')]))
      return 0
    } finally {
      await db.destroy()
    }
  },
}
