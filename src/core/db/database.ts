// The type of the database. Each module adds its tables to `Database` by declaration merging.
import type {Kysely, Transaction} from 'kysely'

// biome-ignore lint/suspicious/noEmptyInterface: filled by declaration merging, one `tables.ts` a module
export interface Database {}

/** Accepts the whole connection or a transaction, and allows only reading. */
export type Reader = Pick<Kysely<Database>, 'selectFrom' | 'withRecursive' | 'executeQuery' | 'getExecutor'>

/** The transaction of a `Tx`, the only place from which anything may be written. */
export type Writer = Transaction<Database>
