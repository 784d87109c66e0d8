// Polyfills for the Node.js 26 features that Mukda uses and Node.js 24 lacks. Every thread loads them by importing
// `#lib`.

type AnyMap = Map<unknown, unknown>

const methods = {
  getOrInsert(this: AnyMap, key: unknown, value: unknown) {
    if (!this.has(key)) this.set(key, value)
    return this.get(key)
  },
  getOrInsertComputed(this: AnyMap, key: unknown, compute: (key: unknown) => unknown) {
    if (!this.has(key)) this.set(key, compute(key))
    return this.get(key)
  },
}

for (const {prototype} of [Map, WeakMap])
  for (const [name, value] of Object.entries(methods))
    if (!(name in prototype)) Object.defineProperty(prototype, name, {value, writable: true, configurable: true})
