import type {Translate} from '#core'
import {formatDay, type Lang} from '#thai'
import {type PageViewerContext, pageHead} from '#web'
import type {FindingRow} from '../finding.store.ts'
import {findingPath, findingsPath} from '../finding.ts'
import {severityBadge} from '../severity.ts'
import type {FindingTable} from '../tables.ts'
import {type UrgentReportDeadline, type UrgentReportStatus, urgentReportStatus} from './urgent.ts'

/**
 * Builds the notice that says when and by which letter a serious finding was reported to the governor, or when the
 * report is due.
 */
export function urgentReportNotice(
  {dueOn, left, reportedOn, late}: UrgentReportStatus,
  {seriousLetter, seriousNotedOn}: Pick<FindingTable, 'seriousLetter' | 'seriousNotedOn'>,
  lang: Lang,
  t: Translate,
) {
  const noted = formatDay(seriousNotedOn ?? '', lang, 'long')
  if (reportedOn !== null)
    return {
      tone: late ? 'danger' : 'good',
      text: t(late ? 'finding.urgent.toldLate' : 'finding.urgent.told', {
        noted,
        day: formatDay(reportedOn, lang, 'long'),
        letter: seriousLetter ?? '',
      }),
    }
  if (dueOn === null || left === null) return {tone: 'attention', text: t('finding.urgent.unknown', {noted})}
  const values = {noted, day: formatDay(dueOn, lang, 'long'), count: Math.abs(left)}
  if (late) return {tone: 'danger', text: t('finding.urgent.late', values)}
  return {tone: 'attention', text: t(left === 0 ? 'finding.urgent.today' : 'finding.urgent.left', values)}
}

type UrgentFindingsData = {rows: FindingRow[]; severities: readonly string[]; clock: UrgentReportDeadline}

/** Builds `/audit/findings/urgent`, the list of serious findings not yet reported to the governor, oldest first. */
export function urgentFindingsPage({rows, severities, clock}: UrgentFindingsData, {lang, today, t}: PageViewerContext) {
  const items = rows.map((row) => {
    const status = urgentReportStatus(row, clock, today)
    return {
      id: row.id,
      href: findingPath(row.id),
      title: row.title,
      agency: row.agencyName,
      engagement: row.engagementTitle,
      severity: severityBadge(row, severities),
      notice: status && urgentReportNotice(status, row, lang, t),
    }
  })
  return {
    ...pageHead(t('finding.urgent.title'), {label: t('finding.many'), href: findingsPath}),
    lead: t('finding.urgent.lead', {count: clock.workingDays}),
    items,
    next: null,
    total: items.length,
    empty: {why: t('finding.urgent.none'), todo: null, action: null},
  }
}
