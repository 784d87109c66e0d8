// The transparency module. It covers the information that the office publishes for the Integrity and Transparency
// Assessment (ITA), and the office's measures to promote integrity.

import type {Module} from '#core'
import {audienceWithPermission, defineDeadlineSource} from '#services/tasks'
import {
  antiCorruptionPlanPage,
  antiCorruptionReportPage,
  integrityPlanPage,
  integrityReportPage,
} from './measure/measure.live.ts'
import {integrityMeasureDeadlines, integrityMeasureEntity, itaResults} from './measure/measure.ts'
import {hasPublicDisclosures} from './open.routes.ts'

export {loadOpennessComplianceFacts} from './year-facts.ts'

export const openness = {
  records: {...integrityMeasureEntity.record, ...itaResults.record},
  tasks: [defineDeadlineSource(audienceWithPermission('edit', 'IntegrityMeasure'), integrityMeasureDeadlines)],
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
