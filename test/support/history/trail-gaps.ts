// Compares what transactions write to a SQLite database with what their audit trail events record.
import {sql} from 'kysely'
import type {Deps, Listener, Payload} from '#core'
import {camelCase} from '#core/db/camel-case.ts'
import {housekeepingTables} from '#core/transaction.ts'
import {listUnlabelledEventFields} from './readable.ts'

/**
 * A column that was filled in a new row or changed in an existing row, while no event of the same transaction recorded
 * its value.
 */
type Untold = {column: string; how: 'filled' | 'changed'; value: unknown; events: string[]}

/**
 * Gaps in the audit trail. `untold` has the written columns that no event records, and `unread` the event fields
 * without a label.
 */
export type TrailGaps = {untold: Untold[]; unread: string[]}

type WrittenRow = {table: string; how: Untold['how']; ids: string; columns: string}
type EventRow = {type: string; subject: string; subjectId: string; at: string; body: string | null} & Record<
  'accountId' | 'actor' | 'actingFor' | 'unitId',
  string | null
>

const camelNames = new Map<string, string>()
const camel = (name: string) => camelNames.getOrInsertComputed(name, camelCase)

/**
 * Flattens a value into a list of all the strings and numbers inside it. A string that holds JSON is parsed and
 * flattened too.
 */
function partsOf(value: unknown): string[] {
  if (typeof value === 'string' && /^([["]|\{["}])/.test(value)) return partsOf(JSON.parse(value))
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(partsOf) : [String(value)]
}

/** Creates temporary triggers that log every written row until the end of the transaction. */
async function keepRows({db}: Pick<Deps, 'db'>): Promise<void> {
  const {rows} = await sql<{table: string; name: string}>`select t.name as "table", c.name
    from sqlite_schema t, pragma_table_info(t.name) c where t.type = 'table' and t.name not like 'sqlite%'
    and t.name not like 'kysely%' and t.name not in ('migration_lease', 'table_change')`.execute(db)
  await sql`create temp table written ("table", how, ids, columns)`.execute(db)
  const trigger = (table: string, after: string, how: string, ids: string, columns: string) =>
    sql
      .raw(`create temp trigger ${table}_${how} after ${after} on main.${table} begin
        insert into written values ('${table}', '${how}', ${ids}, ${columns}); end`)
      .execute(db)
  await trigger('event', 'insert', 'told', 'new.id', 'null')
  for (const [table, its] of Map.groupBy(rows, (row) => row.table)) {
    if (housekeepingTables.has(table)) continue
    const names = its.map(({name}) => name)
    const ids = names.filter((name) => /(^|_)id$/.test(name)).map((name) => `coalesce(new.${name}, '')`)
    const all = (value: (name: string) => string) =>
      `json_object(${names.map((name) => `'${name}', iif(typeof(new.${name}) = 'blob', 'bytes', ${value(name)})`)})`
    const changed = (name: string) => `iif(new.${name} is not old.${name}, coalesce(new.${name}, old.${name}), null)`
    await trigger(
      table,
      'insert',
      'filled',
      ids.join(` || ' ' || `) || `''`,
      all((name) => `new.${name}`),
    )
    await trigger(table, 'update', 'changed', ids.join(` || ' ' || `) || `''`, all(changed))
  }
}

const fieldsOf = (events: Payload[]) =>
  new Set(events.flatMap(({before, after}) => [...Object.keys(before ?? {}), ...Object.keys(after ?? {})]))

const isEmpty = (value: unknown) => value === null || value === '' || value === 0 || value === '[]' || value === '{}'

/**
 * Starts watching all writes, and returns a function that lists the gaps in the audit trail. Each column is listed at
 * most once for inserts and once for updates.
 */
export async function watchForAuditTrailGaps(deps: Pick<Deps, 'db' | 'listeners'>): Promise<() => TrailGaps> {
  const untold = new Map<string, Untold>()
  const unread = new Set<string>()
  await keepRows(deps)
  const listen: Listener['listen'] = async ({db, now, today}) => {
    const {rows} = await sql<WrittenRow>`select * from written where how <> 'told'`.execute(db)
    const {rows: events} = await sql<EventRow>`select event.*, body from written
      join event on event.id = ids left join event_payload on event_id = event.id where how = 'told'`.execute(db)
    await sql`delete from written`.execute(db)
    const told = events.map(({body, ...event}) => ({...event, ...(JSON.parse(body ?? '{}') as Payload)}))
    // Collect the values that the audit trail has recorded. The current time and each event's actor and record are
    // included, because every event stores them.
    const values = new Set([now, today, ...told.flatMap(partsOf)])
    for (const lack of told.flatMap(listUnlabelledEventFields)) unread.add(lack)
    const about = Map.groupBy(told, ({subjectId}) => subjectId)
    const allFields = fieldsOf(told)
    for (const {table, how, ids, columns} of rows) {
      const own = ids.split(' ').flatMap((id) => about.get(id) ?? [])
      const its = own.length > 0 ? own : told
      const fields = own.length > 0 ? fieldsOf(own) : allFields
      for (const [name, value] of Object.entries(JSON.parse(columns))) {
        if (isEmpty(value) || fields.has(camel(name))) continue
        const column = `${camel(table)}.${camel(name)}`
        const key = `${column} ${how}`
        if (untold.has(key) || fields.has(camel(name.replace(/_id$/, '_name')))) continue
        // Treat the column as logged if its value appears in an event under another field name. Values of one or two
        // characters do not count, because they could match by chance.
        if (partsOf(value).every((part) => part.length > 2 && values.has(part))) continue
        untold.set(key, {column, how, value, events: [...new Set(its.map(({type}) => type))]})
      }
    }
  }
  deps.listeners.push({listen})
  return () => ({untold: [...untold.values()], unread: [...unread]})
}
