// The Damrongtham centre: the public's matters, sent on and answered in time.
import {canSome} from '../platform/access/ability.ts'
import {later} from '../platform/later.ts'
import type {Slice} from '../platform/slice.ts'
import {counter} from './counter/counter.ts'
import * as link from './link/index.ts'
import {matterRecords} from './matter/matter.store.ts'
import {deskAddress, matterSubject} from './matter/matter.ts'
import {layouts} from './outside/outside.store.ts'

export const damrongtham: Slice = {
  name: 'damrongtham',
  nav: [
    {
      label: 'desk.title',
      href: deskAddress,
      icon: 'inbox',
      shows: (ability) => canSome(ability, 'know', matterSubject),
    },
    ...link.linkNav,
  ],
  pages: {under: ['damrongtham'], read: async () => (await import('./routes.ts')).routes},
  records: {...matterRecords, ...layouts.record, ...counter.records, ...link.linkRecords},
  listeners: [
    ...counter.listeners,
    ...link.linkListeners,
    {hears: [matterSubject], listen: later(async () => (await import('./report/standing.store.ts')).keepStandings)},
  ],
  tables: {outside: later(async () => (await import('./outside/outside-import.actions.ts')).outsideIntake)},
  panels: async (parts, caller, of, lang) =>
    ['RiskAssessment', 'AuditedAgency'].includes(of.subject)
      ? (await import('./report/agencies.page.ts')).riskPanels(parts, caller, of, lang)
      : link.linkPanels(parts, caller, of, lang),
  judged: [...counter.judged, link.judgedLink],
  offers: counter.offers,
  tiles: link.linkTiles,
  tasks: async (...asked) => (await Promise.all([counter.tasks(...asked), link.linkTasks(...asked)])).flat(),
  jobs: link.linkJobs,
  papers: link.linkPapers,
  sends: async () => [...(await counter.sends()), await link.linkLetter()],
  demo: async (parts) => (await import('./demo.ts')).demo(parts),
}
