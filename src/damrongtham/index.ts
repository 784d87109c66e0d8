// The Damrongtham centre: the public's matters, sent on and answered in time.
import type {Slice} from '../platform/slice.ts'
import {matterRecords} from './matter/matter.store.ts'

export const damrongtham: Slice = {
  name: 'damrongtham',
  pages: {under: ['damrongtham'], read: async () => (await import('./routes.ts')).routes},
  records: {...matterRecords},
  demo: async (parts) => (await import('./demo.ts')).demo(parts),
}
