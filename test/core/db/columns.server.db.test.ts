import test from 'ava'
import {type KyselyPlugin, sql} from 'kysely'
import {openDatabase} from '#core'
import * as columns from '../../../migrations/columns.ts'
import {emptyDatabaseUrl} from '../../support/database.ts'

const {day, id, word} = columns

async function everyChange(db: columns.AnyDatabase) {
  const first = {id: id({primary: true}), system: word(), begun_on: day(), spare: word()}
  await columns.createTable(db, 'thing', first, {index: {thing_by_id: ['id']}})
  await columns.addColumn(db, 'thing', 'rank', word({nullable: true}))
  await columns.appendOnly(db, 'thing', 'id')
  await columns.allowNull(db, 'thing', 'system', word())
  await columns.renameColumn(db, 'thing', 'begun_on', 'ended_on')
  await columns.dropColumn(db, 'thing', 'spare')
  await columns.createIndex(db, 'thing', 'thing_by_end', ['ended_on'])
  await columns.dropIndex(db, 'thing', 'thing_by_id')
}

function interruptedAfter(statements: number): KyselyPlugin {
  let count = 0
  return {
    transformQuery: ({node}) => node,
    transformResult: async ({result}) => (++count === statements ? Promise.reject(new Error('interrupted')) : result),
  }
}

/** Returns the test table's definition as sorted lines, without the numbers that MySQL assigns to check constraints. */
async function definitionOf(db: columns.AnyDatabase): Promise<string[]> {
  const queries = columns.onServer(db)
    ? [
        sql`show create table thing`,
        sql`select trigger_name from information_schema.triggers where trigger_schema = database()`,
      ]
    : [sql`select sql from sqlite_schema`]
  const rows = (await Promise.all(queries.map((query) => query.execute(db)))).flatMap(({rows}) => rows as object[])
  return rows
    .flatMap(Object.values)
    .join('\n')
    .replace(/_chk_\d+/g, '')
    .split(/,?\n/)
    .sort()
}

test('schema changes that are interrupted after any statement and rerun produce the same table and constraints', async (t) => {
  const db = openDatabase(await emptyDatabaseUrl()).withoutPlugins()
  t.teardown(() => db.destroy())
  await everyChange(db)
  const whole = await definitionOf(db)
  for (let statements = 1; ; statements++) {
    await sql`drop table thing`.execute(db)
    const error = await everyChange(db.withPlugin(interruptedAfter(statements))).catch((error: Error) => error)
    if (!error) break
    t.is(error.message, 'interrupted')
    await everyChange(db)
    t.deepEqual(await definitionOf(db), whole, `after ${statements}`)
  }
  const insert = (system: string | null, endedOn: string) =>
    sql`insert into thing values (${'0'.repeat(26)}, ${system}, ${endedOn}, null)`.execute(db)
  await t.throwsAsync(insert(null, 'soon'), {message: /constraint/i})
  await t.throwsAsync(insert('padded ', '2027-01-15'), {message: /constraint/i})
  await insert(null, '2027-01-15')
})
