// Openness: what the office publishes for ITA, and its measures for integrity.

import type {Module} from '#core'
import {lazy} from '#lib'
import {whoCan} from '#services/tasks'
import {measures, measureTasks, results} from './measure/measure.ts'

export const opennessFacts = lazy(async () => (await import('./year-facts.ts')).opennessFacts)

export const openness = {
  records: {...measures.record, ...results.record},
  tasks: [{concerns: whoCan('edit', 'IntegrityMeasure'), read: measureTasks}],
  portal: {
    under: 'open',
    label: 'openness.public.title',
    isOpen: lazy(async () => (await import('./open.routes.ts')).hasPublished),
    read: async () => (await import('./open.routes.ts')).openRoutes,
  },
  livePages: {
    'anti-corruption-plan': lazy(async () => (await import('./measure/measure.live.ts')).antiCorruptionPlan),
    'anti-corruption-report': lazy(async () => (await import('./measure/measure.live.ts')).antiCorruptionReport),
    'integrity-measures': lazy(async () => (await import('./measure/measure.live.ts')).integrityMeasures),
    'integrity-measures-report': lazy(async () => (await import('./measure/measure.live.ts')).integrityReport),
  },
} satisfies Partial<Module>
