// The tabs of the pages about quality.
import {type Ability, canSome, type Translate} from '#core'
import {assessmentsPath} from './assessment/assessment.ts'
import {assessorsPath} from './assessor/assessor.ts'
import {improvementsPath} from './improvement/improvement.ts'
import {monitoringPath} from './monitoring/monitoring.ts'
import {standardsPath} from './standard/standard.ts'

export const qualityPath = '/audit/quality'

const tabDefinitions = [
  {tab: 'readiness', href: qualityPath, needs: 'StandardEvidence'},
  {tab: 'monitoring', href: monitoringPath, needs: 'StandardEvidence'},
  {tab: 'assessments', href: assessmentsPath, needs: 'QualityAssessment'},
  {tab: 'assessors', href: assessorsPath, needs: 'Assessor'},
  {tab: 'improvements', href: improvementsPath, needs: 'ImprovementAction'},
  {tab: 'standards', href: standardsPath, needs: 'QualityAssessment'},
] as const

export type QualityTab = (typeof tabDefinitions)[number]['tab']

/** The tabs that this reader may open, and the breadcrumbs of the present one. */
export const qualityTabs = (current: QualityTab, ability: Ability, t: Translate) => ({
  crumbs: [
    // The menu opens readiness, or the assessments for external assessors, so both pages have the menu entry's name.
    ...(current !== 'readiness' && current !== 'assessments' && canSome(ability, 'read', 'StandardEvidence')
      ? [{label: t('quality.nav'), href: qualityPath}]
      : []),
    {label: t(`quality.tab.${current}`), href: null},
  ],
  tabsLabel: t('quality.nav'),
  tabs: tabDefinitions
    .filter(({needs}) => canSome(ability, 'read', needs))
    .map(({tab, href}) => ({label: t(`quality.tab.${tab}`), href, current: tab === current})),
})
