import type {Slice} from '../slice.ts'

declare module '../access/ability.ts' {
  interface Permissions {
    Reading: 'read'
  }
}

export {type TimelineEvent, timelineFor} from './timeline.ts'
export {latestEvents, newestEvent} from './trail.store.ts'
export {type TrailProblem, type Verification, verifyTrail} from './verify.ts'

export const trail: Slice = {
  name: 'trail',
  pages: {under: ['trail'], read: async () => (await import('./trail.routes.ts')).trailRoutes},
  abilities({actor: {accountId}, allow}) {
    if (accountId) allow('read', 'Reading', {accountId})
  },
  nav: [{label: 'trail.title', href: '/trail', icon: 'history', place: 'end', shows: () => true}],
}
