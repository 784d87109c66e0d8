// Splits work on many rows into batches that stay below every database's limit on values per statement.

/** Calls `write` with up to 500 rows at a time, in order. */
export async function inBatches<T>(rows: T[], write: (batch: T[]) => Promise<unknown>, size = 500): Promise<void> {
  for (let from = 0; from < rows.length; from += size) await write(rows.slice(from, from + size))
}

/** The rows that `query` gives for up to 500 keys at a time. Without keys it asks nothing. */
export async function readInBatches<Key, Row>(
  keys: Iterable<Key>,
  query: (batch: Key[]) => {execute(): Promise<Row[]>},
): Promise<Row[]> {
  const batches: Row[][] = []
  await inBatches([...keys], async (batch) => batches.push(await query(batch).execute()))
  return batches.flat()
}

/**
 * Lets other requests run. The embedded database works on the thread that answers pages, and a long import must not
 * hold them up.
 */
export const yieldToEventLoop = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

/**
 * Waits for statements that do not need each other's results. They run one after another, but while the server works on
 * one, the next is built. If one fails, the others still end first, because after a rollback a late one would be
 * written alone.
 * @throws the first error
 */
export async function allDone(statements: readonly Promise<unknown>[]): Promise<void> {
  for (const ended of await Promise.allSettled(statements)) if (ended.status === 'rejected') throw ended.reason
}

/** Yields the same pieces in the same order, but asks for the next one while the current one is being used. */
export async function* oneAhead<T>(pieces: AsyncGenerator<T>): AsyncGenerator<T> {
  for (let coming = pieces.next(); ; ) {
    const {done, value} = await coming
    if (done) return
    coming = pieces.next()
    // if the caller stops early, nobody awaits this piece, and its error must not end the process
    coming.catch(() => {})
    yield value
  }
}
