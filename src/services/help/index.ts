// Serves the manual under `docs/` as help pages inside Mukda.
import type {Module} from '#core'

export {searchHelpTaskPaths, searchHelpTasks} from './find-tasks.ts'

export const help: Module = {
  name: 'help',
  pages: {under: ['help'], read: async () => (await import('./help.routes.ts')).helpRoutes},
}
