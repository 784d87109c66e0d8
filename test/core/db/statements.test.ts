import {join} from 'node:path'
import {DatabaseSync} from 'node:sqlite'
import test from 'ava'
import {sql} from 'kysely'
import {openDatabase} from '#core'
import {createSharedReadTransaction} from '#core/db/sqlite/shared-view.ts'
import {createStatementCache} from '#core/db/sqlite/statements.ts'
import {tempFolder} from '../../support/system/folder.ts'

test('when the statement cache is full, the least recently used statements are closed', (t) => {
  const statement = createStatementCache(new DatabaseSync(':memory:'), 20)
  const first = statement('select 1')
  const second = statement('select 2')
  statement('select 3')
  t.is(statement('select 1'), first)
  statement('select 4')
  t.deepEqual(first.prepared.all() as unknown, [[1]])
  if (Symbol.dispose in second.prepared) t.throws(() => second.prepared.all())
  t.deepEqual(statement('select 2').prepared.all() as unknown, [[2]])
})

test('on SQLite a LIMIT is inlined in the SQL, because a bound limit makes the statement be prepared again on every run', (t) => {
  const db = openDatabase('sqlite::memory:')
  t.teardown(() => db.destroy())
  const {sql, parameters} = db.selectFrom('account').select('id').where('name', '=', 'a').limit(5).compile()
  t.regex(sql, / limit 5$/)
  t.deepEqual(parameters, ['a'])
  const placeholder = 'five' as unknown as number
  t.regex(db.selectFrom('account').select('id').limit(placeholder).compile().sql, / limit \? \+ 0$/)
})

test('closing a shared read view after the database has closed does not throw', (t) => {
  const db = new DatabaseSync(':memory:')
  const view = createSharedReadTransaction(db)
  view.open()
  db.close()
  t.notThrows(view.close)
})

test('after a table’s columns change, cached SELECT * statements return the new columns both inside and outside transactions', async (t) => {
  const db = openDatabase(`sqlite:${join(tempFolder(), 'columns.db')}`)
  t.teardown(() => db.destroy())
  const query = sql`select * from sample`
  async function expectRow(row: object) {
    t.deepEqual((await query.execute(db)).rows, [row])
    t.deepEqual((await db.transaction().execute((tx) => query.execute(tx))).rows, [row])
  }
  await sql`create table sample as select 1 as first`.execute(db)
  await expectRow({first: 1})
  await sql`alter table sample add column second default 2`.execute(db)
  await expectRow({first: 1, second: 2})
  await db.transaction().execute((tx) => sql`alter table sample drop column first`.execute(tx))
  await expectRow({second: 2})
})
