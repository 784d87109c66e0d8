// The tabs of the pages about quality.
import {type Ability, canSome, type Translate} from '#core'
import {assessmentsAddress} from './assessment/assessment.ts'
import {assessorsAddress} from './assessor/assessor.ts'
import {improvementsAddress} from './improvement/improvement.ts'
import {monitoringAddress} from './monitoring/monitoring.ts'
import {standardsAddress} from './standard/standard.ts'

export const qualityAddress = '/audit/quality'

const places = [
  {tab: 'readiness', href: qualityAddress, needs: 'StandardEvidence'},
  {tab: 'monitoring', href: monitoringAddress, needs: 'StandardEvidence'},
  {tab: 'assessments', href: assessmentsAddress, needs: 'QualityAssessment'},
  {tab: 'assessors', href: assessorsAddress, needs: 'Assessor'},
  {tab: 'improvements', href: improvementsAddress, needs: 'ImprovementAction'},
  {tab: 'standards', href: standardsAddress, needs: 'QualityAssessment'},
] as const

export type QualityTab = (typeof places)[number]['tab']

/** The tabs that this reader may open, and the breadcrumbs of the present one. */
export const qualityTabs = (current: QualityTab, ability: Ability, t: Translate) => ({
  crumbs: [
    {label: t('quality.nav'), href: canSome(ability, 'read', 'StandardEvidence') ? qualityAddress : null},
    {label: t(`quality.tab.${current}`), href: null},
  ],
  tabsLabel: t('quality.nav'),
  tabs: places
    .filter(({needs}) => canSome(ability, 'read', needs))
    .map(({tab, href}) => ({label: t(`quality.tab.${tab}`), href, current: tab === current})),
})
