import test from 'ava'
import * as fc from 'fast-check'
import {type Kysely, sql} from 'kysely'
import {
  type Ability,
  anonymousActor,
  buildAbility,
  type ConditionSource,
  can,
  canAccessAllMatchingRows,
  listPermissionRowFilters,
  visible,
} from '#core'
import {freshDatabase} from '../../support/database.ts'

declare module '#core' {
  interface Permissions {
    Thing: 'read'
  }
}

type Row = {id: number; unitId: string | null; status: string | null; rank: number | null}

// biome-ignore lint/suspicious/noExplicitAny: a table of this test alone
type AnyDatabase = Kysely<any>

const values = ['a', 'b', 'ก', 'ไม้', 'ไม']
const text = fc.option(fc.constantFrom(...values), {nil: null})
const row = fc.record({unitId: text, status: text, rank: fc.option(fc.integer({min: -2, max: 3}), {nil: null})})

const comparison = fc.oneof(
  fc.record({unitId: text}),
  fc.record({status: fc.oneof(fc.record({$ne: text}), fc.record({$eq: text}))}),
  fc.record({
    unitId: fc.oneof(
      fc.record({$in: fc.array(fc.constantFrom(...values))}),
      fc.record({$nin: fc.array(fc.constantFrom(...values))}),
    ),
  }),
  fc.record({
    rank: fc.oneof(
      ...['$lt', '$lte', '$gt', '$gte', '$ne', '$eq'].map((name) => fc.record({[name]: fc.integer({min: -2, max: 3})})),
    ),
  }),
) as fc.Arbitrary<ConditionSource>

const condition = fc.oneof(
  comparison,
  fc.record({$and: fc.array(comparison, {maxLength: 3})}),
  fc.record({$or: fc.array(comparison, {maxLength: 3})}),
  fc.record({$not: comparison}),
) as fc.Arbitrary<ConditionSource>

const rule = fc.record({inverted: fc.boolean(), condition: fc.option(condition, {nil: undefined})})

const abilityOf = (rules: {inverted: boolean; condition: ConditionSource | undefined}[]): Ability =>
  buildAbility(
    [
      ({allow, forbid}) => {
        for (const {inverted, condition: of} of rules) (inverted ? forbid : allow)('read', 'Thing', ...(of ? [of] : []))
      },
    ],
    anonymousActor,
    new Map(),
  )

async function thingTable(db: AnyDatabase, rows: Row[]) {
  await sql`create temporary table thing (id integer primary key, unit_id varchar(20), status varchar(20), \`rank\` integer)`.execute(
    db,
  )
  await db.insertInto('thing').values(rows).execute()
}

test('for any rules, the SQL filter selects exactly the rows that ability.can allows, including rows with nulls', async (t) => {
  const rows: Row[] = (await fc.sample(row, {numRuns: 150, seed: 7})).map((each, id) => ({id, ...each}))
  await ((await freshDatabase(t)) as AnyDatabase).transaction().execute(async (db) => {
    await thingTable(db, rows)
    await fc.assert(
      fc.property(fc.array(rule, {maxLength: 4}), async (rules) => {
        const ability = abilityOf(rules)
        const listed = await db
          .selectFrom('thing')
          .select('id')
          .where(visible(ability, 'read', 'Thing', 'thing'))
          .orderBy('id')
          .execute()
        const allowed = rows.filter((each) => can(ability, 'read', 'Thing', each)).map((each) => each.id)
        t.deepEqual(
          listed.map((each) => each.id),
          allowed,
        )
      }),
      {numRuns: 300},
    )
  })
})

test('a condition operator without an exact SQL equivalent throws', (t) => {
  const ability = abilityOf([{inverted: false, condition: {status: {$regex: '.*'}}}])
  t.throws(() => visible(ability, 'read', 'Thing', 'thing'), {message: /no operator \$regex/})
})

test('allow rules are split into separate field conditions that can each use a database index, unless a forbid rule exists', (t) => {
  const units = {inverted: false, condition: {unitId: {$in: ['a', 'b']}}}
  const own = {inverted: false, condition: {id: 'x'}}
  t.deepEqual(listPermissionRowFilters(abilityOf([units, own]), 'read', 'Thing'), [
    {field: 'id', values: ['x']},
    {field: 'unitId', values: ['a', 'b']},
  ])
  t.is(listPermissionRowFilters(abilityOf([units, {...own, inverted: true}]), 'read', 'Thing'), null)
})

test('canOnMatchingRows throws if a permission rule depends on a field that was not supplied, or is a forbid rule', (t) => {
  const units = {inverted: false, condition: {unitId: {$in: ['a', 'b']}}}
  const own = {inverted: false, condition: {id: 'x'}}
  const reached = (rules: Parameters<typeof abilityOf>[0], known: Record<string, string>) =>
    canAccessAllMatchingRows(abilityOf(rules), 'read', 'Thing', known)
  t.true(reached([units, own], {unitId: 'b', id: 'y'}))
  t.true(reached([units, own], {unitId: 'c', id: 'x'}))
  t.false(reached([units, own], {unitId: 'c', id: 'y'}))
  t.false(reached([], {unitId: 'a', id: 'x'}))
  t.throws(() => reached([units, own], {unitId: 'a'}), {message: /by id/})
  t.throws(() => reached([units, {...own, inverted: true}], {unitId: 'a', id: 'x'}))
})

test('the SQL filter for one field selects exactly the rows in which that field may be read', async (t) => {
  const fields = ['rank', 'status']
  const fieldRule = fc.record({
    inverted: fc.boolean(),
    of: fc.option(fc.subarray(fields, {minLength: 1}), {nil: undefined}),
    condition: comparison,
  })
  const rows: Row[] = (await fc.sample(row, {numRuns: 60, seed: 9})).map((each, id) => ({id, ...each}))
  await ((await freshDatabase(t)) as AnyDatabase).transaction().execute(async (db) => {
    await thingTable(db, rows)
    await fc.assert(
      fc.property(fc.array(fieldRule, {maxLength: 4}), async (rules) => {
        const define = rules.map(
          ({inverted, of, condition: when}) =>
            ({allow, forbid}: Parameters<Parameters<typeof buildAbility>[0][number]>[0]) =>
              of
                ? (inverted ? forbid : allow)('read', 'Thing', of, when)
                : (inverted ? forbid : allow)('read', 'Thing', when),
        )
        const ability = buildAbility(define, anonymousActor, new Map())
        const listed = await db
          .selectFrom('thing')
          .select('id')
          .where(visible(ability, 'read', 'Thing', 'thing', 'rank'))
          .orderBy('id')
          .execute()
        const allowed = rows.filter((each) => can(ability, 'read', 'Thing', each, 'rank')).map((each) => each.id)
        t.deepEqual(
          listed.map((each) => each.id),
          allowed,
        )
      }),
      {numRuns: 150},
    )
  })
})
