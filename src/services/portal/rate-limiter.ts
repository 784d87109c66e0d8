// An in-memory token bucket rate limiter: each key is allowed a burst, and then refills at a fixed rate.

/** A rate limit that allows a burst of `most` units and refills one unit every `seconds`. */
export type RateLimit = {most: number; seconds: number}

const maxSenders = 20_000

/** Creates a rate limiter with a separate allowance for each key. Times are passed in milliseconds. */
export function createRateLimiter({most, seconds}: RateLimit) {
  /** For each rate-limited key, the time in milliseconds at which its allowance will be fully refilled. */
  const wholeAt = new Map<string, number>()
  const after = (key: string, now: number, cost: number) => Math.max(wholeAt.get(key) ?? 0, now) + cost * seconds * 1000
  return {
    /** Returns the seconds until the key can spend `cost`, or 0 if it can now. */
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

/** Creates a rate limiter with one limit for each sender and another for all senders together. */
export function createSenderAndGlobalLimiter(each: RateLimit, together: RateLimit) {
  const own = createRateLimiter(each)
  const all = createRateLimiter(together)
  return {
    wait: (key: string, now: number, cost = 1) => Math.max(own.wait(key, now, cost), all.wait('', now, cost)),
    take(key: string, now: number, cost = 1): void {
      own.take(key, now, cost)
      all.take('', now, cost)
    },
  }
}
