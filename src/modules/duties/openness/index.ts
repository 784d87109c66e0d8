// The transparency module. It covers the information that the office publishes for the Integrity and Transparency
// Assessment (ITA), and the office's measures to promote integrity.

import type {Module} from '#core'
import {audienceWithPermission} from '#services/tasks'
import {
  antiCorruptionPlanPage,
  antiCorruptionReportPage,
  integrityPlanPage,
  integrityReportPage,
} from './measure/measure.live.ts'
import {integrityMeasureEntity, itaResults, listDueIntegrityMeasureTasks} from './measure/measure.ts'
import {hasPublicDisclosures} from './open.routes.ts'

export {loadOpennessComplianceFacts} from './year-facts.ts'

export const openness = {
  records: {...integrityMeasureEntity.record, ...itaResults.record},
  tasks: [{concerns: audienceWithPermission('edit', 'IntegrityMeasure'), read: listDueIntegrityMeasureTasks}],
  portal: {
    under: 'open',
    label: 'openness.public.title',
    isOpen: hasPublicDisclosures,
    read: async () => (await import('./open.routes.ts')).publicDisclosureRoutes,
  },
  livePages: {
    'anti-corruption-plan': antiCorruptionPlanPage,
    'anti-corruption-report': antiCorruptionReportPage,
    'integrity-measures': integrityPlanPage,
    'integrity-measures-report': integrityReportPage,
  },
} satisfies Partial<Module>
