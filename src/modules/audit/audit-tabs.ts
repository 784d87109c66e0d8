// The tabs of the audit unit's pages.
import {type Ability, canSome, type Translate} from '#core'
import type {Crumb} from '#web'

export const auditPath = '/audit'

const tabDefinitions = [
  {tab: 'overview', href: auditPath, needs: 'RiskAssessment'},
  {tab: 'plans', href: '/audit/plans', needs: 'AnnualAuditPlan'},
  {tab: 'universe', href: '/audit/universe', needs: 'Auditable'},
  {tab: 'coverage', href: '/audit/coverage', needs: 'AuditUnit'},
  {tab: 'risk', href: '/audit/risk', needs: 'RiskAssessment'},
  {tab: 'longTerm', href: '/audit/long-term-plans', needs: 'LongTermAuditPlan'},
  {tab: 'charter', href: '/audit/charter', needs: 'AuditCharter'},
  {tab: 'auditors', href: '/audit/auditors', needs: 'AuditUnit'},
] as const

export type AuditTab = (typeof tabDefinitions)[number]['tab']

/** The tabs this reader may open, and which of them is current. */
export const auditTabs = (current: AuditTab, ability: Ability, t: Translate) => ({
  crumbs: [
    // The menu opens the overview, or the plans for audited agencies, so both pages have the menu entry's name.
    ...(current !== 'overview' && current !== 'plans' && canSome(ability, 'read', 'RiskAssessment')
      ? [{label: t('audit.nav'), href: auditPath}]
      : []),
    {label: t(`audit.tab.${current}`), href: null},
  ],
  tabsLabel: t('audit.nav'),
  tabs: tabDefinitions
    .filter(({needs}) => canSome(ability, 'read', needs))
    .map(({tab, href}) => ({label: t(`audit.tab.${tab}`), href, current: tab === current})),
})

/** Gives a declared list the tabs and breadcrumbs of its page. The list adds its own title as the last breadcrumb. */
export const toListNavigation = <Tab>({crumbs, tabs}: {crumbs: Crumb[]; tabs: Tab[]}) => ({
  above: crumbs.slice(0, -1),
  tabs,
})
