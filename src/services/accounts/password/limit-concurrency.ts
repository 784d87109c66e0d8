// Limits how many costly calls run at once; the others wait in order.

/** Returns a function that runs at most `maxConcurrent` tasks at once. */
export function limitConcurrency(maxConcurrent: number) {
  let running = 0
  const waiting: (() => void)[] = []
  return async function inTurn<T>(task: () => Promise<T>): Promise<T> {
    if (running >= maxConcurrent) await new Promise<void>((resolve) => waiting.push(resolve))
    else running++
    try {
      return await task()
    } finally {
      const next = waiting.shift()
      if (next) next()
      else running--
    }
  }
}
