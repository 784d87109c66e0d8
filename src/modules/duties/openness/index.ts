// Openness: what the office publishes for ITA, and its measures for integrity.

import type {Module} from '#core'
import {later} from '#lib'
import {measures, measureTasks, results} from './measure/measure.ts'

export const opennessFacts = later(async () => (await import('./year-facts.ts')).opennessFacts)

export const openness = {
  records: {...measures.record, ...results.record},
  tasks: measureTasks,
  portal: {
    under: 'open',
    label: 'openness.public.title',
    isOpen: later(async () => (await import('./open.routes.ts')).hasPublished),
    read: async () => (await import('./open.routes.ts')).openRoutes,
  },
  livePages: {
    'anti-corruption-plan': later(async () => (await import('./measure/measure.live.ts')).antiCorruptionPlan),
    'anti-corruption-report': later(async () => (await import('./measure/measure.live.ts')).antiCorruptionReport),
    'integrity-measures': later(async () => (await import('./measure/measure.live.ts')).integrityMeasures),
    'integrity-measures-report': later(async () => (await import('./measure/measure.live.ts')).integrityReport),
  },
} satisfies Partial<Module>
