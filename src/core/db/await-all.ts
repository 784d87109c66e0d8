type AwaitedValues<T> = {[name in keyof T]: Awaited<T[name]>}

/** `Promise.all` for an object. */
export async function awaitAll<T extends Record<string, unknown>>(promises: T): Promise<AwaitedValues<T>> {
  const answers = Object.entries(promises).map(async ([name, answer]) => [name, await answer])
  return Object.fromEntries(await Promise.all(answers)) as AwaitedValues<T>
}
