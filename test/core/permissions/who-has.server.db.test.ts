import test from 'ava'
import {type ConditionSource, createRowPrecheck, insertMany} from '#core'
import {AbilityOnDemand} from '#core/permissions/ability-on-demand.ts'
import {newId} from '#lib'
import {testDeps} from '../../support/app.ts'

const has = createRowPrecheck((db, day) => db.selectFrom('checkPending').select('subject').where('markedAt', '>=', day))
const day = '2999-01-15'
const rowOf = (subject: string) => ({id: newId(), subject, markedAt: `${day}T03:00:00.000Z`})

test('the cached check for whether a user has any matching rows returns false only if no row can match', async (t) => {
  const {db} = await testDeps(t)
  t.false(await has(db, {}, day))
  await db.insertInto('checkPending').values(rowOf('a')).execute()
  const cases: [ConditionSource, boolean][] = [
    [{subject: 'a'}, true],
    [{subject: 'b'}, false],
    [{subject: {$in: ['a', 'b']}}, true],
    [{subject: {$ne: 'b'}}, true],
    [{$not: {subject: 'b'}}, true],
    [{$or: [{subject: 'b'}, {unread: 'x'}]}, true],
    [{subject: 'b', unread: 'x'}, false],
  ]
  for (const [who, expected] of cases) t.is(await has(db, who, day), expected, JSON.stringify(who))
  const byRule = (more: object) =>
    has(db, new AbilityOnDemand([{action: 'read', subject: 'Row', ...more}]).rulesFor('read', 'Row'), day)
  t.true(await byRule({}))
  t.false(await byRule({inverted: true}))
  t.false(await byRule({conditions: {subject: 'b'}}))
})

test('the cached check for whether a user has any matching rows always returns true once the table exceeds 1,000 rows', async (t) => {
  const {db} = await testDeps(t)
  const rows = Array.from({length: 1001}, () => rowOf('a'))
  await db.transaction().execute((writer) => insertMany(writer, 'checkPending', rows))
  t.true(await has(db, {subject: 'b'}, day))
})
