// Splits work on many rows into batches that stay below every database's limit on values per statement.

/** Calls `write` with up to 500 rows at a time, in order. */
export async function inBatches<T>(rows: T[], write: (batch: T[]) => Promise<unknown>, size = 500): Promise<void> {
  for (let from = 0; from < rows.length; from += size) await write(rows.slice(from, from + size))
}

/**
 * Runs `query` for up to 500 keys at a time and returns all rows. No query runs if there are no keys. Other requests
 * run between the batches.
 */
export async function readInBatches<Key, Row>(
  keys: Iterable<Key>,
  query: (batch: Key[]) => {execute(): Promise<Row[]>},
): Promise<Row[]> {
  const batches: Row[][] = []
  await inBatches([...keys], async (batch) => {
    if (batches.length > 0) await yieldToEventLoop()
    batches.push(await query(batch).execute())
  })
  return batches.flat()
}

/** Maps many items one after another, and lets other requests run after each 100. */
export async function mapInBatches<T, U>(items: readonly T[], map: (item: T, at: number) => U): Promise<Awaited<U>[]> {
  const results: Awaited<U>[] = []
  for (const [at, item] of items.entries()) {
    if (at % 100 === 99) await yieldToEventLoop()
    results.push(await map(item, at))
  }
  return results
}

/** Adds up the characters of the texts and the bytes of the binary values among a statement's values. */
export const sumValueLengths = (values: readonly unknown[]): number =>
  values.reduce<number>((sum, it) => sum + (typeof it === 'string' || it instanceof Uint8Array ? it.length : 0), 0)

/**
 * Lets other requests run. The embedded database works on the thread that answers pages, and a long import must not
 * hold them up.
 */
export const yieldToEventLoop = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

/**
 * Waits for independent statements. They run one after another, but the next is built while the server executes the
 * current one. If one fails, the others are still awaited, because a statement that ran after the rollback would be
 * committed on its own.
 * @throws the first error
 */
export async function awaitPipelinedStatements(statements: readonly Promise<unknown>[]): Promise<void> {
  for (const ended of await Promise.allSettled(statements)) if (ended.status === 'rejected') throw ended.reason
}

/** Yields the items of a generator in order, fetching the next item while the caller processes the current one. */
export async function* prefetchNext<T>(pieces: AsyncGenerator<T>): AsyncGenerator<T> {
  for (let coming = pieces.next(); ;) {
    const {done, value} = await coming
    if (done) return
    coming = pieces.next()
    // If the caller stops early, nothing awaits this promise, and its rejection must not end the process.
    coming.catch(() => {})
    yield value
  }
}
