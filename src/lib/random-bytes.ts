// Random bytes from a pool: asking the system for each nonce takes longer than the encryption it is for.
import {randomFillSync} from 'node:crypto'

const pool = Buffer.alloc(16 * 1024)
let used = pool.length

/** Random bytes, at most 1,024 at once, in a buffer that belongs to the caller. */
export function pooledRandomBytes(count: number): Buffer {
  if (count > 1024) throw new RangeError(`${count} random bytes at once`)
  if (used + count > pool.length) {
    randomFillSync(pool)
    used = 0
  }
  const bytes = Buffer.from(pool.subarray(used, used + count))
  // Erase the bytes from the pool, so that no copy remains.
  pool.fill(0, used, used + count)
  used += count
  return bytes
}
