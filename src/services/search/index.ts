// One search over the records of all modules. Each module declares what can be found, and by whom.

import type {Listener, Module} from '#core'
import {once} from '#lib'
import {updateSearchIndex} from './sources.ts'

export {createIndexedSource} from './entry.store.ts'
export type {SearchablePage} from './pages.ts'
export {parseSearchCursor, selectLookupWords} from './search.ts'
export type {SearchRequest, SearchSource} from './source.ts'
export {listSearchReadings} from './sources.ts'

const createIndexListeners = (modules: Module[]): Listener[] =>
  modules.flatMap(({search}) => {
    if (!search?.hears) return []
    const sources = once(() => search.sources(modules))
    return {
      hears: search.hears,
      async listen(tx, events) {
        for (const {index} of await sources()) await index?.follow(tx, events)
      },
    } satisfies Listener
  })

export const search: Module = {
  name: 'search',
  pages: {under: ['search'], read: async () => (await import('./search.routes.ts')).searchRoutes},
  listeners: ({modules}) => createIndexListeners(modules),
  jobs: {'search.index': updateSearchIndex},
}
