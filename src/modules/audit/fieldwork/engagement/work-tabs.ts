// The tab bar of the fieldwork pages. The audit planning pages have a separate tab bar.
import {type Ability, canSome, type Translate} from '#core'
import {buildFiscalYearTabs} from '../../planning/universe/universe.page.ts'
import {engagementsPath} from './engagement.ts'
import type {EngagementFilter} from './engagement-list.store.ts'

const tabDefinitions = [
  {tab: 'engagements', href: engagementsPath, needs: 'Engagement'},
  {tab: 'schedule', href: '/audit/schedule', needs: 'AuditUnit'},
  {tab: 'findings', href: '/audit/findings', needs: 'Finding'},
  {tab: 'procedures', href: '/audit/procedures', needs: 'ProcedureTemplate'},
  {tab: 'matrixLibrary', href: '/audit/matrix-library', needs: 'MatrixTemplate'},
  {tab: 'sampling', href: '/audit/sampling/size', needs: 'AuditUnit'},
  {tab: 'annualReports', href: '/audit/annual-reports', needs: 'AnnualAuditReport'},
] as const

export type FieldworkTab = (typeof tabDefinitions)[number]['tab']

/** The tabs this reader may open, and which of them is current. */
export const fieldworkTabs = (current: FieldworkTab, ability: Ability, t: Translate) => ({
  crumbs: [
    {label: t('engagement.many'), href: current === 'engagements' ? null : engagementsPath},
    ...(current === 'engagements' ? [] : [{label: t(`engagement.tab.${current}`), href: null}]),
  ],
  tabsLabel: t('engagement.many'),
  tabs: tabDefinitions
    .filter(({needs}) => canSome(ability, 'read', needs))
    .map(({tab, href}) => ({label: t(`engagement.tab.${tab}`), href, current: tab === current})),
})

/** Builds the links of a list's year selector: all years, and the latest years that have engagements. */
export const buildEngagementYearLinks = (
  path: string,
  {year, isAllYears}: EngagementFilter,
  known: readonly number[],
  t: Translate,
) => [
  {label: t('engagement.allYears'), href: `${path}?year=all`, current: isAllYears === true},
  ...buildFiscalYearTabs(path, year, known).map((tab) => ({...tab, current: tab.current && !isAllYears})),
]
