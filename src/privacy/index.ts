// Personal data: what is kept and why, for how long, requests of those concerned, and breaches.
import {hasRole} from '../platform/access/actor.ts'
import type {Slice} from '../platform/slice.ts'
import {privacyAddress} from './privacy.ts'

export const privacy: Slice = {
  name: 'privacy',
  nav: [
    {
      label: 'privacy.title',
      href: privacyAddress,
      icon: 'lock',
      shows: (_ability, actor) => hasRole(actor, 'privacy-officer'),
    },
  ],
  pages: {under: ['duties'], read: async () => (await import('./routes.ts')).routes},
}
