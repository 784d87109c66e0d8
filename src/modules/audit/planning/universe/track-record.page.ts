import type {Translate} from '#core'
import {formatBaht} from '#thai'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import type {AuditableAreaAuditHistory, AuditHistoryEntry, ExternalFindingSummary} from './track-record.ts'

export const formatAuditYearAndEndDate = (
  {fiscalYear, auditedOn}: Omit<AuditHistoryEntry, 'open'>,
  t: Translate,
): string =>
  `${t('audit.year', {year: fiscalYear})} · ${auditedOn ? t('track.ended', {day: auditedOn}) : t('track.underWay')}`

/**
 * Builds two lists for an auditable area's page: the area's audits, and the open findings raised by external audit
 * bodies. Their titles and hyperlinks are shown only if `isNamed` is true.
 */
export function buildAuditHistoryCards(
  {audits, others, othersAtAgency}: AuditableAreaAuditHistory,
  t: Translate,
  isNamed: boolean,
) {
  const found = ({id, title, source, money}: ExternalFindingSummary) => ({
    title: isNamed ? title : t('finding.record'),
    href: isNamed ? findingPath(id) : null,
    source: t(`followUp.source.${source}`),
    about: t(others.some((each) => each.id === id) ? 'track.aboutThing' : 'track.aboutAgency'),
    money: money > 0 ? formatBaht(money) : null,
  })
  return {
    audits: audits
      .toSorted((a, b) => b.fiscalYear - a.fiscalYear || (a.id < b.id ? 1 : -1))
      .map((audit) => ({
        title: isNamed ? audit.title : t('engagement.one'),
        href: isNamed ? engagementPath(audit.id) : null,
        when: formatAuditYearAndEndDate(audit, t),
        open: audit.open,
      })),
    others: [...new Map([...others, ...othersAtAgency].map((each) => [each.id, each])).values()].map(found),
  }
}
