// Personnel development: needs, plans, courses, and the lists for royal decorations.
import type {Slice} from '../platform/slice.ts'

export const development: Slice = {
  name: 'development',
  pages: {under: ['duties'], read: async () => (await import('./routes.ts')).routes},
  records: {},
}
