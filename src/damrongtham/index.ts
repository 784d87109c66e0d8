// The Damrongtham centre: the public's matters, sent on and answered in time.
import {canSome} from '../platform/access/ability.ts'
import type {Slice} from '../platform/slice.ts'
import {matterRecords} from './matter/matter.store.ts'
import {deskAddress, matterSubject} from './matter/matter.ts'

export const damrongtham: Slice = {
  name: 'damrongtham',
  nav: [
    {
      label: 'desk.title',
      href: deskAddress,
      icon: 'inbox',
      shows: (ability) => canSome(ability, 'know', matterSubject),
    },
  ],
  pages: {under: ['damrongtham'], read: async () => (await import('./routes.ts')).routes},
  records: {...matterRecords},
  demo: async (parts) => (await import('./demo.ts')).demo(parts),
}
