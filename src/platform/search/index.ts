// One search over the records of all slices, each of which says what of its own can be found, and by whom.
import {later} from '../later.ts'
import {once} from '../once.ts'
import type {Slice} from '../slice.ts'
import type {Listener} from '../work.ts'

const listenersOf = (slices: Slice[]): Listener[] =>
  slices.flatMap(({search}) => {
    if (!search?.hears) return []
    const sources = once(() => search.sources(slices))
    return {
      hears: search.hears,
      async listen(work, events) {
        for (const {index} of await sources()) await index?.follow(work, events)
      },
    } satisfies Listener
  })

export const search: Slice = {
  name: 'search',
  pages: {under: ['search'], read: async () => (await import('./search.routes.ts')).searchRoutes},
  listeners: ({slices}) => listenersOf(slices),
  jobs: {'search.index': later(async () => (await import('./sources.ts')).indexAll)},
}
