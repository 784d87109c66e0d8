import {newId} from '#lib'
import type {Day} from '#thai'
import {readInBatches} from '../db/batches.ts'
import {insertMany} from '../db/cached-insert.ts'
import type {Reader, Writer} from '../db/database.ts'
import {isDatabaseServer, lockRow} from '../db/dialect.ts'
import {asUntypedDatabase} from '../db/rows.ts'
import type {AnyInvariant, FoundViolation} from './invariant.ts'

declare module '../db/database.ts' {
  interface Database {
    /** The records that violated an invariant when they were last checked. Their violations are found again when shown. */
    invariantViolation: {id: string; invariant: string; recordId: string}
  }
}

async function loadStates(db: Reader, {table, load}: AnyInvariant, ids: string[], isLocking: boolean) {
  if (table) {
    const rows = asUntypedDatabase(db)
      .selectFrom(table as 'any')
      .where('id', 'in', ids)
    if (!load) return (isLocking ? lockRow(db, rows.selectAll()) : rows.selectAll()).execute()
    if (isLocking && isDatabaseServer(db)) await lockRow(db, rows.select('id')).execute()
  }
  return (await load?.(db, ids)) ?? []
}

/** Checks an invariant for the given records. With `isLocking`, their rows stay locked until the transaction ends. */
export const findViolations = (
  db: Reader,
  invariant: AnyInvariant,
  ids: Iterable<string>,
  today: Day,
  isLocking = false,
): Promise<FoundViolation[]> =>
  readInBatches([...new Set(ids)].sort(), (batch) => ({
    execute: async () =>
      (await loadStates(db, invariant, batch, isLocking)).flatMap((state) =>
        invariant
          .check(state as never, today)
          .map((each) => ({...each, invariant: invariant.name, id: String(state.id)})),
      ),
  }))

/** Checks the invariants for all their records. Violations that are only questions are left out. */
export async function findAllViolations(db: Reader, invariants: readonly AnyInvariant[], today: Day) {
  const found: FoundViolation[][] = []
  for (const invariant of invariants) {
    const ids =
      invariant.table === undefined
        ? invariant.ids
        : (
            await asUntypedDatabase(db)
              .selectFrom(invariant.table as 'any')
              .select('id')
              .execute()
          ).map(({id}) => String(id))
    found.push(await findViolations(db, invariant, ids, today))
  }
  return found.flat().filter(({asks}) => !asks)
}

export async function storeViolations(db: Writer, violations: readonly FoundViolation[]): Promise<void> {
  const records = new Map(violations.map(({invariant, id}) => [`${invariant} ${id}`, {invariant, recordId: id}]))
  await insertMany(
    db,
    'invariantViolation',
    [...records.values()].map((record) => ({id: newId(), ...record})),
  )
}
