// An in-memory rate limiter: each key may do a burst at once, and then one more from time to time.

/** `most` at once; one more after every `seconds`. */
export type Rate = {most: number; seconds: number}

const maxSenders = 20_000

/** Instants are in milliseconds. */
export function allowance({most, seconds}: Rate) {
  /** When each key will have its whole allowance again. */
  const wholeAt = new Map<string, number>()
  const after = (key: string, now: number, cost: number) => Math.max(wholeAt.get(key) ?? 0, now) + cost * seconds * 1000
  return {
    /** The seconds until there is room for this much; 0 if there is now. */
    wait: (key: string, now: number, cost = 1): number =>
      Math.max(0, Math.ceil((after(key, now, cost) - now) / 1000 - most * seconds)),
    take(key: string, now: number, cost = 1): void {
      const at = after(key, now, cost)
      wholeAt.delete(key)
      // The map is in order of last use, so the oldest keys are evicted first.
      for (const [other, whole] of wholeAt) {
        if (whole > now && wholeAt.size < maxSenders) break
        wholeAt.delete(other)
      }
      wholeAt.set(key, at)
    },
  }
}

/** An allowance for each sender, and one for all of them together. */
export function limit(each: Rate, together: Rate) {
  const own = allowance(each)
  const all = allowance(together)
  return {
    wait: (key: string, now: number, cost = 1) => Math.max(own.wait(key, now, cost), all.wait('', now, cost)),
    take(key: string, now: number, cost = 1): void {
      own.take(key, now, cost)
      all.take('', now, cost)
    },
  }
}
