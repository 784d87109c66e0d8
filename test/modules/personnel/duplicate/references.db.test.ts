import test from 'ava'
import {type Kysely, sql} from 'kysely'
import {type Database, readSchemaLines} from '#core'
import {housekeepingTables} from '#core/transaction.ts'
import {columnsReferencingOfficials, referencesKeepingOldOfficialId} from '#modules/personnel/duplicate/references.ts'
import {freshDatabase, onceOf} from '../../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'

const once = onceOf(test)
const camel = (name: string) => name.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase())
const nameOf = ({table, column = 'officialId'}: {table: string; column?: string}) => `${camel(table)}.${camel(column)}`
const listed = new Set([...columnsReferencingOfficials, ...referencesKeepingOldOfficialId].map(nameOf))
const advice = 'add them to src/modules/personnel/duplicate/references.ts'

const columnsOf = async (db: Kysely<Database>) =>
  (await readSchemaLines(db)).flatMap((line) => {
    const [table = '', ...columns] = line.split(' ')
    return columns.map((column) => ({table, column}))
  })

const foreignKeysOf = async (db: Kysely<Database>) =>
  (
    await sql<{table: string; column: string; target: string}>`select t.name as "table", k."from" as "column",
      k."table" as target from sqlite_schema t, pragma_foreign_key_list(t.name) k where t.type = 'table'`.execute(db)
  ).rows

once(
  'every database column that refers to an official is in the list of columns to update when personnel files are merged',
  async (t) => {
    const db = await freshDatabase(t)
    const all = await columnsOf(db)
    const referring = (await foreignKeysOf(db)).filter(({target}) => target === 'official').map(nameOf)
    const named = all.filter(({column}) => /(^|_)official_ids?$/.test(column)).map(nameOf)
    t.true(named.length > 10 && referring.length > 10)
    const missing = [...new Set([...named, ...referring])].filter((name) => !listed.has(name))
    t.deepEqual(missing, [], advice)
    t.deepEqual([...listed.difference(new Set(all.map(nameOf)))], [], 'these are not in the schema')
    const stuck = [
      ...columnsReferencingOfficials.filter(({group}) => group === 'uncleared'),
      ...referencesKeepingOldOfficialId,
    ].map(nameOf)
    t.deepEqual([...new Set(stuck).intersection(new Set(referring))], [], 'their foreign key would stop a merger')
  },
)

once(
  'every table with a unique index on an official declares `onePer`, so that a merger can resolve duplicate rows',
  async (t) => {
    const {rows} = await sql<{table: string; columns: string}>`select t.name as "table", group_concat(c.name) as columns
    from sqlite_schema t, pragma_index_list(t.name) i, pragma_index_info(i.name) c
    where t.type = 'table' and i."unique" group by t.name, i.name`.execute(await freshDatabase(t))
    t.true(
      columnsReferencingOfficials.some(({table, onePer}) => onePer && rows.some((row) => camel(row.table) === table)),
    )
    const wrong = columnsReferencingOfficials.flatMap(({table, column, onePer}) =>
      rows
        .map((row) => (camel(row.table) === table ? row.columns.split(',').map(camel) : []))
        .filter((columns) => columns.includes(column))
        .filter((columns) => !onePer?.every((name) => columns.includes(name)))
        .map((columns) => `${table}: ${columns}`),
    )
    t.deepEqual(wrong, [], 'give them `onePer`')
  },
)

once(
  'every column that holds an official’s id in the example data is in the list of columns to update when personnel files are merged',
  async (t) => {
    const {db} = await createSeededTestDeps(t, exampleProvince)
    const ids = new Set((await db.selectFrom('official').select('id').execute()).map(({id}) => id))
    const holding = []
    for (const {table, column} of await columnsOf(db)) {
      if (table === 'official' || housekeepingTables.has(table)) continue
      const {rows} = await sql<{value: string}>`select distinct ${sql.ref(column)} as value from ${sql.table(table)}
      where typeof(${sql.ref(column)}) = 'text' and length(${sql.ref(column)}) >= 26`.execute(db)
      if (rows.some(({value}) => value.match(/[0-9A-Z]{26}/g)?.some((id) => ids.has(id))))
        holding.push(nameOf({table, column}))
    }
    t.true(holding.length > 10)
    t.deepEqual(
      holding.filter((name) => !listed.has(name)),
      [],
      advice,
    )
  },
)
