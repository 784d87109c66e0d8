// Writes table rows together with audit events that record exactly what was written.

import {conflict, newId, notFound, readJson} from '#lib'
import {buildCorrectionMethods} from './corrections.ts'
import {insertMany} from './db/cached-insert.ts'
import type {Database} from './db/database.ts'
import {lockRow} from './db/dialect.ts'
import {asUntypedDatabase, type TableName, updateRow} from './db/rows.ts'
import type {NewEvent} from './trail/event.ts'
import type {Tx} from './transaction.ts'

export type RowOf<T extends TableName> = Database[T] & {id: string}

const automaticColumns = ['recordedAt', 'recordedByName', 'version'] as const
type GeneratedColumn = 'id' | (typeof automaticColumns)[number]
type Nullable<R> = {[K in keyof R]: null extends R[K] ? K : never}[keyof R]

/**
 * The values needed to insert a row. Generated columns such as `id` are excluded, and nullable columns are optional.
 */
export type NewRow<T extends TableName> = Omit<Database[T], GeneratedColumn | Nullable<Database[T]>> &
  Partial<Pick<Database[T], Exclude<Nullable<Database[T]>, GeneratedColumn>>>

export type EventOptions<T extends TableName> = {
  /** The permission subject of the record in whose history the events appear. */
  subject: string
  /** The column that holds the parent record's ID, if the rows belong to another record. */
  of?: keyof Database[T] & string
  /** The prefix of the event types, such as `audit.finding`. */
  event: string
  /**
   * Lists which of the `automaticColumns` exist in this table, so that only those are filled in. Defaults to all of
   * them.
   */
  own?: readonly (typeof automaticColumns)[number][]
  /**
   * Maps a column to the name under which the audit trail logs it. Use it when one history shows rows of several
   * tables, or when older events used a different name.
   */
  as?: {readonly [K in keyof Database[T]]?: string}
  /**
   * Columns that are included in every change event even if they did not change. A parent record's history covers many
   * child rows, and these columns show which row an event is about.
   */
  known?: readonly (keyof Database[T])[]
  /**
   * Formatters for columns whose stored value would be unreadable in the trail, such as a weight in hundredths of a
   * percent.
   */
  say?: {readonly [K in keyof Database[T]]?: (is: NonNullable<Database[T][K]>, row: Database[T]) => unknown}
  /**
   * Columns to omit from events, such as derived ones. Use `all` if users may see that something happened, but not the
   * values.
   */
  unlogged?: readonly (keyof Database[T])[] | 'all'
  /** Columns that hold a list as JSON. */
  lists?: readonly (keyof Database[T])[]
  /** Columns that may be many pages long. Only their length is logged. */
  long?: readonly (keyof Database[T])[]
}

/** Extra event fields, such as a reason, in addition to the columns that were written. */
export type ExtraEventFields = Partial<Omit<NewEvent, 'type'>>

type Fields = Record<string, unknown>
type ColumnFormatter = (is: unknown, row: object) => unknown
const parseJsonList: ColumnFormatter = (json) => readJson(String(json))
const textLength: ColumnFormatter = (text) => String(text).length

/** Columns omitted from an event's payload, because the event row has its own columns for this information. */
const metadataColumns = ['id', ...automaticColumns]
/**
 * The columns that say where a record belongs. The audit event for a new row omits them, but a later change logs their
 * old and new values.
 */
const locationColumns = ['unitId', 'provinceId']

export function withEvents<T extends TableName>(table: T, options: EventOptions<T>) {
  type Row = RowOf<T>
  const {
    subject,
    event,
    of = 'id',
    own = automaticColumns,
    as = {},
    say = {},
    known = [],
    unlogged = [],
    lists = [],
    long = [],
  } = options
  const silent = new Set<unknown>([...metadataColumns, of, ...unlogged])
  const isLogged = (name: string) => unlogged !== 'all' && !silent.has(name)
  const names = as as Record<string, string>
  const silentAtFirst = new Set<unknown>(locationColumns.filter((name) => !(name in names)))
  const formatters: Record<string, ColumnFormatter | undefined> = {
    ...Object.fromEntries(lists.map((name) => [name, parseJsonList])),
    ...Object.fromEntries(long.map((name) => [name, textLength])),
    ...(say as Record<string, ColumnFormatter>),
  }
  const payloadOf = (row: Fields, name: string) => {
    const is = row[name] ?? null
    return is === null ? null : (formatters[name]?.(is, row) ?? is)
  }

  /** Picks the given columns of a row for an event payload, renamed and formatted for the trail. */
  const fieldsOf = (row: Fields, columns: readonly string[]): Fields =>
    Object.fromEntries(columns.filter(isLogged).map((name) => [names[name] ?? name, payloadOf(row, name)]))
  const filled = (row: object) =>
    fieldsOf(
      row as Fields,
      Object.entries(row).flatMap(([name, is]) => (is === null || silentAtFirst.has(name) ? [] : [name])),
    )

  function changed(row: object, changes: object): Required<Pick<ExtraEventFields, 'before' | 'after'>> {
    const was = row as Fields
    const is = {...row, ...changes}
    const columns = listChangedColumns(was, changes as Fields)
    const identifying = fieldsOf(
      was,
      (known as readonly string[]).filter((name) => was[name] !== null),
    )
    return {before: fieldsOf(was, columns), after: {...identifying, ...fieldsOf(is, columns)}}
  }

  function record(tx: Tx, verb: string, row: Fields, payload: ExtraEventFields, more: ExtraEventFields): void {
    /**
     * Builds the `before` or `after` part of an audit event from the row's logged columns and the caller's extra
     * fields. The extra fields often name the person concerned, so they are listed first and override columns of the
     * same name.
     */
    const all = (side: 'before' | 'after') => {
      const fields = {...more[side], ...payload[side], ...more[side]}
      return Object.keys(fields).length > 0 ? {[side]: fields} : {}
    }
    tx.record({
      type: `${event}.${verb}`,
      subject,
      subjectId: String(row[of]),
      unitId: typeof row.unitId === 'string' ? row.unitId : null,
      ...more,
      ...all('before'),
      ...all('after'),
    })
  }

  function signed(tx: Tx): Fields {
    const all: Fields = {recordedAt: tx.now, recordedByName: tx.actor.name, version: 1}
    return Object.fromEntries(own.map((name) => [name, all[name]]))
  }
  /** The new row gets its own id, even if `input` was copied from another row. */
  const newRow = (tx: Tx, input: NewRow<T>, id = newId()): Fields => ({...input, id, ...signed(tx)})

  /** Inserts a row without an event. The caller must put the returned `payload` into another event. */
  async function insert(tx: Tx, input: NewRow<T>, id?: string): Promise<{id: string; payload: ExtraEventFields}> {
    const row = newRow(tx, input, id)
    await asUntypedDatabase(tx.db)
      .insertInto(table as 'any')
      .values(row)
      .execute()
    return {id: String(row.id), payload: {after: filled(input)}}
  }

  /**
   * Inserts many rows without events. The caller must record an event.
   * @returns the IDs of the new rows
   */
  async function insertAll(tx: Tx, inputs: readonly NewRow<T>[]): Promise<string[]> {
    const rows = inputs.map((each) => newRow(tx, each))
    const columns = [...new Set(rows.flatMap((row) => Object.keys(row)))]
    const even = rows.map((row) => Object.fromEntries(columns.map((name) => [name, row[name] ?? null])))
    await insertMany(tx.db, table, even as never)
    return rows.map(({id}) => String(id))
  }

  /** Updates a locked row without an event. The caller must put the returned changes into another event. */
  async function update(tx: Tx, row: Row, changes: Partial<Database[T]>): Promise<ExtraEventFields> {
    await updateRow(tx.db, table, row, changes)
    return changed(row, changes)
  }

  /**
   * Inserts a row and records its event.
   * @param own the ID to use, if the caller needs to know it beforehand
   * @returns the ID of the new row
   */
  async function add(
    tx: Tx,
    input: NewRow<T>,
    verb = 'added',
    more: ExtraEventFields = {},
    own?: string,
  ): Promise<string> {
    const {id, payload} = await insert(tx, input, own)
    record(tx, verb, {...input, id}, payload, more)
    return id
  }

  /** Updates a locked row and records an event with the columns that changed. */
  async function change(
    tx: Tx,
    row: Row,
    changes: Partial<Database[T]>,
    verb = 'changed',
    more: ExtraEventFields = {},
  ): Promise<void> {
    record(tx, verb, {...row, ...changes}, await update(tx, row, changes), more)
  }

  const rows = {
    /** The column that names the record which these rows belong to. */
    of,
    insert,
    insertAll,
    update,

    /**
     * Returns the values to log in the audit event for a new row. Use it when inserting the row with a custom SQL
     * statement.
     */
    fieldsOf: filled,
    /**
     * Builds the `before` and `after` values of an audit event. For callers that update the row with their own SQL
     * statement.
     */
    changed,

    /**
     * Records an audit trail event without changing the table. Use it for an action that affects several rows, or no
     * row at all.
     */
    tell: (tx: Tx, row: object, verb: string, more: ExtraEventFields = {}) => record(tx, verb, row as Fields, {}, more),

    /**
     * Loads and locks a row. The caller must check the permission. `within` lists column values that the row must have.
     * @throws Refusal not-found; conflict if the row has changed since `version`
     */
    async locked(tx: Tx, id: string, version: number | null, within: Partial<Database[T]> = {}): Promise<Row> {
      const query = asUntypedDatabase(tx.db)
        .selectFrom(table as 'any')
        .selectAll()
        .where((where) => where.and({...(within as Fields), id}))
      const row = await lockRow(tx.db, query).executeTakeFirst()
      if (!row) throw notFound()
      if (version !== null) assertVersionUnchanged(row, version)
      return row as unknown as Row
    },

    add,

    /**
     * Inserts many rows and records an event for each.
     * @returns the IDs of the new rows
     */
    async addAll(tx: Tx, inputs: readonly NewRow<T>[], verb = 'added', more: ExtraEventFields = {}): Promise<string[]> {
      const ids = await insertAll(tx, inputs)
      for (const [index, each] of inputs.entries())
        record(tx, verb, {...each, id: ids[index]}, {after: filled(each)}, more)
      return ids
    },

    change,

    /**
     * Updates the locked row `existing`, or inserts a row if `existing` is undefined. In both cases the current user
     * and time are stored as who recorded the row and when.
     * @returns the row's ID
     */
    async put(
      tx: Tx,
      existing: Row | undefined,
      input: NewRow<T>,
      verb: string,
      more?: ExtraEventFields,
    ): Promise<string> {
      if (!existing) return add(tx, input, verb, more)
      const {version: _, ...by} = signed(tx)
      await change(tx, existing, {...input, ...by} as unknown as Partial<Database[T]>, verb, more)
      return existing.id
    },

    /** Deletes a row that was entered in error. The audit trail keeps its values. */
    async remove(tx: Tx, row: Row, verb = 'removed', more: ExtraEventFields = {}): Promise<void> {
      await asUntypedDatabase(tx.db)
        .deleteFrom(table as 'any')
        .where('id', '=', row.id)
        .execute()
      record(tx, verb, row, {before: filled(row)}, more)
    },
  }
  return {...rows, ...buildCorrectionMethods<Row>(rows)}
}

const listChangedColumns = (was: Fields, input: Fields): readonly string[] =>
  Object.keys(input).filter((name) => was[name] !== input[name])

/** Whether any field of `input` differs from the stored row. */
export const hasChangedFields = (row: object, input: object): boolean =>
  listChangedColumns(row as Fields, input as Fields).length > 0

/**
 * Checks that the row still has the version that the user saw.
 * @throws Refusal conflict, with the current row
 */
export function assertVersionUnchanged(row: object, version: number): void {
  if ((row as Fields).version !== version) throw conflict('refusal.changed', {theirs: row})
}
