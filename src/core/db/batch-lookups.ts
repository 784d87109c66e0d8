import {setImmediate} from 'node:timers/promises'

/**
 * Batches simultaneous lookups into one call of `load`, which gets each key once. `load` starts after the last lookup
 * of the batch has arrived, so no caller gets data older than its call.
 */
export function batchLookups<K, V>(load: (keys: K[]) => Promise<Map<K, V>>): (key: K) => Promise<V | null> {
  let gathering: {keys: Set<K>; answers: Promise<Map<K, V>>} | null = null
  function gather() {
    const keys = new Set<K>()
    const answers = setImmediate().then(() => {
      gathering = null
      return load([...keys])
    })
    gathering = {keys, answers}
    return gathering
  }
  return async (key) => {
    const {keys, answers} = gathering ?? gather()
    keys.add(key)
    return (await answers).get(key) ?? null
  }
}
