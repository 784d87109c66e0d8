// Caches that belong to an object, such as an ability, and are garbage-collected with it.

/**
 * Creates a cache that computes each value once per owner object and key. An object's entries are cleared when they
 * exceed `maxKeys`.
 */
export function createObjectCache<O extends object, T>(maxKeys: number): (of: O, key: string, make: () => T) => T {
  const cache = new WeakMap<O, Map<string, T>>()
  return (of, key, make) => {
    let known = cache.get(of)
    if (!known) {
      known = new Map()
      cache.set(of, known)
    }
    const found = known.get(key)
    if (found !== undefined) return found
    const made = make()
    if (known.size >= maxKeys) known.clear()
    known.set(key, made)
    return made
  }
}
