// An entity: a table whose records have a page and a history of their own, and are read through the permissions.

import type {SelectQueryBuilder} from 'kysely'
import {createObjectCache, forbidden, notFound} from '#lib'
import type {Lang} from '#thai'
import {buildCorrectionMethods} from './corrections.ts'
import {cachedQuery} from './db/cached-query.ts'
import type {Database, Reader} from './db/database.ts'
import {lockRow} from './db/dialect.ts'
import {asUntypedDatabase, type TableName} from './db/rows.ts'
import {type Ability, type Action, can, canSome, type Subject} from './permissions/ability.ts'
import {visible} from './permissions/visible.ts'
import type {RecordKind} from './record-kind.ts'
import type {Tx} from './transaction.ts'
import {
  assertVersionUnchanged,
  type EventOptions,
  type ExtraEventFields,
  type NewRow,
  type RowOf,
  withEvents,
} from './with-events.ts'

type Names = NonNullable<RecordKind['names']>

type EntityOptions<T extends TableName, S extends Subject> = Omit<EventOptions<T>, 'subject'> & {
  subject: S
  /** The action that permits seeing a record. The default is `read`. */
  seenBy?: NoInfer<Action<S>>
  /** The action that permits reading a record's history and files. The default is `seenBy`. */
  historyReadBy?: NoInfer<Action<S>>
  /** The column that names a record, or a function that looks names up; null if records have no name. */
  name: (keyof Database[T] & string) | Names | null
  /**
   * The entity's `RecordKind` options. Set `readable` only if no single action decides who may read a record's history.
   */
  page: Omit<RecordKind, 'readable' | 'names'> & Partial<Pick<RecordKind, 'readable'>>
}

/** Creates a lookup of record names by ID, for names that `nameOf` builds from several columns. */
export const buildNameLookup =
  <T extends TableName>(table: T, nameOf: (row: RowOf<T>, lang: Lang) => string): Names =>
  async (db, ids, lang) => {
    const rows = await asUntypedDatabase(db)
      .selectFrom(table as 'any')
      .selectAll()
      .where('id', 'in', ids)
      .execute()
    return new Map((rows as unknown as RowOf<T>[]).map((row) => [row.id, nameOf(row, lang)]))
  }

export function entity<T extends TableName, S extends Subject>(table: T, about: EntityOptions<T, S>) {
  type Row = RowOf<T>
  const {name, page} = about
  const subject: Subject = about.subject
  const seenBy: Action = about.seenBy ?? 'read'
  const historyReadBy: Action = about.historyReadBy ?? seenBy
  const rows = withEvents(table, about)
  const seen = (db: Reader, ability: Ability, action: Action = seenBy) =>
    asUntypedDatabase(db)
      .selectFrom(table as 'any')
      .where(visible<Subject>(ability, action, subject, table))
  const withId = (db: Reader, ability: Ability, id: string) => seen(db, ability).selectAll().where('id', '=', id)
  const cachedOne = createObjectCache<Ability, (db: Reader, values: {id: string}) => Promise<unknown[]>>(1)
  const oneFor = (ability: Ability) => cachedOne(ability, '', () => cachedQuery((db, {id}) => withId(db, ability, id)))

  const names: Names = async (db, ids, lang) => {
    if (typeof name === 'function') return name(db, ids, lang)
    if (name === null) return new Map()
    const found = await asUntypedDatabase(db)
      .selectFrom(table as 'any')
      .select(['id', name])
      .where('id', 'in', ids)
      .execute()
    return new Map(found.map((row) => [String(row.id), String((row as Record<string, unknown>)[name] ?? '')]))
  }
  const readable: RecordKind['readable'] = (db, ability) =>
    canSome<Subject>(ability, historyReadBy, subject)
      ? seen(db, ability, historyReadBy).select(about.of ? `${about.of} as id` : 'id')
      : null

  /** Locks a record for a change. @throws Refusal not-found; forbidden; conflict: changed since `version` */
  async function lockForUpdate(tx: Tx, id: string, action: Action<S>, version: number | null) {
    const row = (await lockRow(tx.db, withId(tx.db, tx.ability, id)).executeTakeFirst()) as Row | undefined
    if (!row) throw notFound()
    tx.require(action, about.subject, row)
    if (version !== null) assertVersionUnchanged(row, version)
    return row
  }

  return {
    ...rows,
    ...buildCorrectionMethods<Row, Action<S>>({...rows, lockForUpdate}),
    lockForUpdate,
    names,
    readable,

    /** Selects all records that the user may see. The query can be filtered and sorted further. */
    all: (db: Reader, ability: Ability) =>
      seen(db, ability).selectAll() as unknown as SelectQueryBuilder<Database, T, Row>,

    one: async (db: Reader, ability: Ability, id: string) => (await oneFor(ability)(db, {id}))[0] as Row | undefined,

    /**
     * Loads a record and checks that the user may perform `action` on it.
     * @throws Refusal not-found; forbidden
     */
    async require(db: Reader, ability: Ability, id: string, action: Action<S>): Promise<Row> {
      const [row] = (await oneFor(ability)(db, {id})) as Row[]
      if (!row) throw notFound()
      if (!can(ability, action, about.subject, row)) throw forbidden()
      return row
    },

    /**
     * Inserts a record with its audit event.
     * @param action the permission to check, or null if an earlier check covers it
     * @returns the ID of the new record
     * @throws Refusal forbidden
     */
    add(tx: Tx, action: Action<S> | null, input: NewRow<T>, verb?: string, more?: ExtraEventFields): Promise<string> {
      if (action !== null) tx.require(action, about.subject, input)
      return rows.add(tx, input, verb, more)
    },

    /**
     * The definition of this record type, to be included in the module's `records` map. By default, anyone who may see
     * a record may also read its history and files.
     */
    record: {[subject]: {event: about.event, readable, ...(name !== null && {names}), ...page}} as Record<
      string,
      RecordKind
    >,
  }
}
