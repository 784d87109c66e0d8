// Loads the request context shared by the pages on one year's performance agreements: the fiscal year, the current user
// and a lookup for unit names.

import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {fiscalYearEnd, fiscalYearOf} from '#thai'
import {type Ctx, getPageViewerContext, type PageViewerContextWithActor, parseQueryParams} from '#web'
import {readYearFilter} from '#web/fields'
import {agreementsPath, formatResponsiblePartyName} from '../agreement/agreement.ts'
import {indicatorsPath} from '../indicator/result.ts'
import type {DashboardAgreementRow} from './year.store.ts'

export type AgreementYearContext = PageViewerContextWithActor & {
  year: number
  nameOf(agreement: Pick<DashboardAgreementRow, 'level' | 'unitId' | 'officialId' | 'makerName'>): string
}

/**
 * Builds the request context for the pages on a year's agreements.
 * @throws Refusal not-found if the user may see no agreements at all.
 */
export async function loadAgreementYearContext(ctx: Ctx, deps: Deps): Promise<AgreementYearContext> {
  const reader = getPageViewerContext(ctx, deps)
  const {ability, today} = reader
  if (!canSome(ability, 'read', 'Agreement')) throw notFound()
  const year = readYearFilter(parseQueryParams(ctx)) ?? fiscalYearOf(today)
  const directory = await unitDirectory(deps.db, fiscalYearEnd(year))
  return {
    ...reader,
    year,
    nameOf: (agreement) => formatResponsiblePartyName(agreement, directory.get(agreement.unitId)?.label),
  }
}

export const dashboardPath = `${agreementsPath}/dashboard`
export const cascadeCoveragePath = `${agreementsPath}/coverage`
export const officeIndicatorsPath = `${agreementsPath}/indicators`

const tabPaths = {
  dashboard: dashboardPath,
  agreements: agreementsPath,
  indicators: officeIndicatorsPath,
  coverage: cascadeCoveragePath,
  own: indicatorsPath,
} as const
type TabName = keyof typeof tabPaths

/**
 * Builds the tabs for the pages about one year's performance agreements. A user without any role gets only two: the
 * list of agreements and their own indicators.
 */
export function buildAgreementYearTabs(
  current: TabName,
  {actor, year, t}: Pick<AgreementYearContext, 'actor' | 'year' | 't'>,
) {
  const open: TabName[] = [
    ...(actor.grants.length > 0
      ? (['dashboard', 'agreements', 'indicators', 'coverage'] as const)
      : (['agreements'] as const)),
    ...(actor.officialId === null ? [] : (['own'] as const)),
  ]
  return {
    tabsLabel: t('dashboard.tabs.label'),
    tabs: open.map((place) => ({
      label: t(`dashboard.tabs.${place}`),
      href: `${tabPaths[place]}?year=${year}`,
      current: place === current,
    })),
  }
}

/** Builds links to the selected fiscal year and to every year that has agreements. */
export const buildAgreementYearLinks = (path: string, current: number, known: readonly number[]) =>
  [...new Set([...known, current])]
    .sort((a, b) => b - a)
    .map((year) => ({label: String(year), href: `${path}?year=${year}`, current: year === current}))
