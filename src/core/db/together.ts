import {setImmediate} from 'node:timers/promises'

/**
 * Puts questions that come at the same moment into one query: under load, one for several readers instead of one each.
 * `ask` gets each key once. It begins after the last of them has come, so that nobody is told anything older.
 */
export function together<K, V>(ask: (keys: K[]) => Promise<Map<K, V>>): (key: K) => Promise<V | null> {
  let gathering: {keys: Set<K>; answers: Promise<Map<K, V>>} | null = null
  function gather() {
    const keys = new Set<K>()
    const answers = setImmediate().then(() => {
      gathering = null
      return ask([...keys])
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
