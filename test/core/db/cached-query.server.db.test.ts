import test from 'ava'
import {cachedQuery, type Reader} from '#core'
import {SqlCondition} from '#core/db/sql-condition.ts'
import {testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'

test('a cached query is compiled once for each list length and condition text, and is run with each call’s values', async (t) => {
  const deps = await testDeps(t)
  for (const name of ['a', 'b', 'c']) await createTestPerson(deps, {name})
  let built = 0
  type Values = {among: string[]; rows: SqlCondition; not: string | undefined}
  const query = cachedQuery((db: Reader, {among, rows, not}: Values) => {
    built += 1
    const found = db.selectFrom('account').select('name as ownName').where(rows).where('name', 'in', among)
    return (not === undefined ? found : found.where('name', '!=', not)).orderBy('name')
  })
  const names = async (among: string[], text: string, value: string, not?: string) =>
    (await query(deps.db, {among, rows: new SqlCondition(text, [value]), not})).map(({ownName}) => ownName).join('')
  t.is(await names(['a', 'b'], 'name >= ?', 'a'), 'ab')
  t.is(await names(['a', 'c'], 'name >= ?', 'b'), 'c')
  t.is(built, 1)
  t.is(await names(['a', 'c'], 'name <= ?', 'b'), 'a')
  t.is(await names(['a', 'b', 'c'], 'name >= ?', 'b'), 'bc')
  t.is(await names(['a', 'b', 'c'], 'name >= ?', 'a', 'b'), 'ac')
  t.is(built, 4)
})

test('IN with an empty list matches no row, and NOT IN matches every row', async (t) => {
  const deps = await testDeps(t)
  await createTestPerson(deps, {name: 'a'})
  const accounts = deps.db.selectFrom('account').select('name')
  t.deepEqual(await accounts.where('id', 'in', []).execute(), [])
  t.deepEqual(await accounts.where('officialId', 'not in', []).execute(), [{name: 'a'}])
})
