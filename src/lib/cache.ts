// Caches bound to an object that lives for a while, such as an ability: they disappear with it.

/** Makes each value once for an object and a key; keeps at most `most` keys for each object. */
export function cacheFor<O extends object, T>(most: number): (of: O, key: string, make: () => T) => T {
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
    if (known.size >= most) known.clear()
    known.set(key, made)
    return made
  }
}
