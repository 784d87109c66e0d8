import type {KyselyPlugin} from 'kysely'
import type {Deps} from '#core'
import {disablePermissionReplay} from '../permissions/replay.ts'

/** Counts the queries on `deps.db` from now on. */
export function countQueries(deps: Deps): {count(): number; reset(): void} {
  disablePermissionReplay(deps)
  let queries = 0
  const counting: KyselyPlugin = {
    transformQuery: ({node}) => node,
    async transformResult({result}) {
      queries += 1
      return result
    },
  }
  const {db} = deps
  deps.db = db.withPlugin(counting)
  // Cached queries run without plugins, so add the counting plugin back for them.
  Object.assign(deps.db, {withoutPlugins: () => db.withoutPlugins().withPlugin(counting)})
  return {
    count: () => queries,
    reset: () => {
      queries = 0
    },
  }
}
