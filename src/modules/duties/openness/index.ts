// Openness: what the office publishes for ITA, and its measures for integrity.

import type {Module} from '#core'
import {whoCan} from '#services/tasks'
import {antiCorruptionPlan, antiCorruptionReport, integrityMeasures, integrityReport} from './measure/measure.live.ts'
import {measures, measureTasks, results} from './measure/measure.ts'
import {hasPublished} from './open.routes.ts'

export {opennessFacts} from './year-facts.ts'

export const openness = {
  records: {...measures.record, ...results.record},
  tasks: [{concerns: whoCan('edit', 'IntegrityMeasure'), read: measureTasks}],
  portal: {
    under: 'open',
    label: 'openness.public.title',
    isOpen: hasPublished,
    read: async () => (await import('./open.routes.ts')).openRoutes,
  },
  livePages: {
    'anti-corruption-plan': antiCorruptionPlan,
    'anti-corruption-report': antiCorruptionReport,
    'integrity-measures': integrityMeasures,
    'integrity-measures-report': integrityReport,
  },
} satisfies Partial<Module>
