// The Damrongtham centre: the public's matters, sent on and answered in time.
import {canSome} from '../platform/access/ability.ts'
import {later} from '../platform/later.ts'
import type {Slice} from '../platform/slice.ts'
import {counter} from './counter/counter.ts'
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
  ],
  pages: {under: ['damrongtham'], read: async () => (await import('./routes.ts')).routes},
  records: {...matterRecords, ...layouts.record, ...counter.records},
  listeners: [
    ...counter.listeners,
    {hears: [matterSubject], listen: later(async () => (await import('./report/standing.store.ts')).keepStandings)},
  ],
  tables: {outside: later(async () => (await import('./outside/outside-import.actions.ts')).outsideIntake)},
  panels: async (parts, caller, of, lang) =>
    ['RiskAssessment', 'AuditedAgency'].includes(of.subject)
      ? (await import('./report/agencies.page.ts')).riskPanels(parts, caller, of, lang)
      : [],
  judged: [...counter.judged],
  offers: counter.offers,
  tasks: counter.tasks,
  sends: counter.sends,
  demo: async (parts) => (await import('./demo.ts')).demo(parts),
}
