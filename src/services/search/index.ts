// One search over the records of all modules. Each module declares what can be found, and by whom.

import type {Listener, Module} from '#core'
import {once} from '#lib'
import {indexAll} from './sources.ts'

export {indexed} from './entry.store.ts'
export type {SearchPage} from './pages.ts'
export {leadingOf, startOf} from './search.ts'
export type {Question, Source} from './source.ts'

const listenersOf = (modules: Module[]): Listener[] =>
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
  listeners: ({modules}) => listenersOf(modules),
  jobs: {'search.index': indexAll},
}
