// The type of the database. Each module adds its tables to `Database` by declaration merging.
import type {Kysely, Transaction} from 'kysely'

// biome-ignore lint/suspicious/noEmptyInterface: filled by declaration merging, one `tables.ts` a module
export interface Database {}

/** A read-only database handle. Both a connection and a transaction satisfy this type. */
export type Reader = Pick<Kysely<Database>, 'selectFrom' | 'withRecursive' | 'executeQuery' | 'getExecutor'>

/**
 * A database handle that can write. It is always a transaction (the `db` of a `Tx`), because writing outside a
 * transaction is not allowed.
 */
export type Writer = Transaction<Database>
