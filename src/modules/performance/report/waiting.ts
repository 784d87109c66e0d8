// Lists individually, across all years, the pending reports that the Today page and the Monday briefing count.
import {can, canSome, type Reader} from '#core'
import {buildOpenWorkCard, maxUnfinishedWorkItems, type PageViewerContext} from '#web'
import {agreements} from '../agreement/agreement.store.ts'
import {agreementPath} from '../agreement/agreement.ts'
import {listOverdueAgreementReports, listRecentOutdatedReports, listReportsToVerify} from './report.store.ts'
import {agreementReportPath} from './report.ts'

const labelByReason = {
  outdated: 'agreement.outdated.badge',
  unverified: 'agreement.waiting.unverified',
  overdue: 'agreement.tile.reportsAbout',
}

type WaitingReason = keyof typeof labelByReason

/**
 * Builds the list of outdated, unverified and overdue reports. `may` selects the overdue reports that the user may
 * submit (`report`) or may read (`read`).
 */
export async function buildPendingReportsList(
  db: Reader,
  {ability, today, lang, t}: PageViewerContext,
  may: 'report' | 'read',
) {
  const [outdated, unverified, overdue] = await Promise.all([
    canSome(ability, 'reopen', 'Agreement') ? listRecentOutdatedReports(db, ability, 'reopen', today) : [],
    canSome(ability, 'verify', 'Agreement') ? listReportsToVerify(db, ability) : [],
    listOverdueAgreementReports(db, today),
  ])
  const unsent = overdue.filter((report) => can(ability, may, 'Agreement', report)).slice(0, maxUnfinishedWorkItems)
  const ids = new Set([...outdated, ...unverified, ...unsent].map(({agreementId}) => agreementId))
  if (ids.size === 0) return null
  const names = await agreements.names(db, [...ids], lang)
  const itemsOf = (rows: {agreementId: string; period: number}[], reason: WaitingReason, href = agreementReportPath) =>
    rows.map(({agreementId, period}) => ({
      ...{agreementId, period, reason},
      label: names.get(agreementId) ?? '',
      note: `${t('dashboard.period', {period})} · ${t(labelByReason[reason])}`,
      href: href(agreementId, period),
    }))
  return buildOpenWorkCard('waiting', t('agreement.waiting.title'), [
    ...itemsOf(outdated, 'outdated'),
    ...itemsOf(unverified, 'unverified'),
    ...itemsOf(unsent, 'overdue', (id) => `${agreementPath(id)}#reports`),
  ])
}
