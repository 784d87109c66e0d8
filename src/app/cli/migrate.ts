import {openDatabase, readConfig} from '#core'
import {upgrade} from '../prepare.ts'
import {loadEnvironment} from '../start.ts'
import {answer, type Command, lang, readArgs, t} from './command.ts'

export const migrate: Command = {
  usage: {migrate: 'migrate', 'migrate --no-copy': 'migrateNoCopy'},
  async run(args) {
    const {values} = readArgs(args, {'no-copy': {type: 'boolean'}})
    const config = readConfig(loadEnvironment())
    const db = openDatabase(config.migrationDatabaseUrl ?? config.databaseUrl)
    try {
      const done = await upgrade(config, db, {lang, makesCopy: !values['no-copy']})
      answer(values.json, {migrations: done}, () => (done.length > 0 ? done : [t('cli.upToDate')]))
      return 0
    } finally {
      await db.destroy()
    }
  },
}
