// The tab bar of an engagement. The overview, plan and history tabs switch panels within the engagement's main page.
// The other tabs link to separate pages that show the same bar.
import type {PageViewerContext} from '#web'
import {canInspectFindings} from '../team/finding-access.ts'
import {engagementPath, isConsulting} from './engagement.ts'
import type {EngagementTable} from './tables.ts'

const tabs = ['overview', 'plan', 'programme', 'papers', 'findings', 'report', 'team', 'history'] as const
type Tab = (typeof tabs)[number]

const panels = new Set<Tab>(['overview', 'plan', 'history'])

/**
 * Builds an engagement's tab bar.
 * @param current the active tab, or null on the engagement's own page, where the URL fragment selects the panel
 */
export function engagementTabs(
  engagement: Pick<EngagementTable, 'id' | 'unitId' | 'kind'>,
  {ability, t}: PageViewerContext,
  current: Tab | null,
  counts: Partial<Record<Tab, number>> = {},
) {
  const path = engagementPath(engagement.id)
  const isAudit = !isConsulting(engagement)
  const seesResults = isAudit && canInspectFindings(ability, engagement)
  const offered: Partial<Record<Tab, boolean>> = {programme: isAudit, findings: seesResults, report: seesResults}
  return tabs
    .filter((tab) => tab === current || (offered[tab] ?? true))
    .map((tab) => ({
      label: t(`engagement.part.${tab}`),
      href: panels.has(tab) ? `${current ? path : ''}#tab-${tab}` : `${path}/${tab}`,
      current: tab === current,
      count: counts[tab] ?? null,
    }))
}
