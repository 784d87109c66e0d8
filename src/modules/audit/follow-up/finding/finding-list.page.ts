import type {Translate} from '#core'
import {formatDay} from '#thai'
import type {PageViewerContext} from '#web'
import type {FindingTable} from '../../tables.ts'
import {awaitsAuditorReply, type FindingResponseSummary, findingVersionNumber} from './answer/answer.ts'
import {findingProgressBadge} from './board/board.page.ts'
import {findingPath, missingFindingParts} from './finding.ts'
import {severityBadge} from './severity.ts'

type RowLookups = {severities: readonly string[]; names: ReadonlyMap<string, {name: string}>}

/**
 * Builds the rows of an engagement's findings. `names` holds the agencies by id. If `severities` is empty, all severity
 * badges have the same colour.
 */
export const buildEngagementFindingRows = (
  findings: readonly (FindingTable & FindingResponseSummary)[],
  {severities, names}: RowLookups,
  {lang, t}: Pick<PageViewerContext, 'lang' | 't'>,
) =>
  findings.map((row) => ({
    id: row.id,
    href: findingPath(row.id),
    number: row.number,
    title: row.title,
    agency: names.get(row.agencyId)?.name ?? '',
    severity: severityBadge(row, severities),
    state: findingProgressBadge(row, t),
    dueOn: row.dueOn === null ? null : formatDay(row.dueOn, lang, 'short'),
    missing: row.state === 'draft' ? missingText(row, t) : null,
    heard: responseStatusText(row, t),
    urgent: awaitsUrgentReport(row),
  }))

/** Whether a finding is serious and has not yet been reported to the governor. */
export const awaitsUrgentReport = (row: FindingTable): boolean =>
  row.seriousNotedOn !== null && row.seriousReportedOn === null && row.state !== 'withdrawn'

/** Summarises an issued finding's status: its version, the agency's stance, and any pending reply or amendment. */
export const responseStatusText = (row: FindingTable & FindingResponseSummary, t: Translate): string | null =>
  [
    findingVersionNumber(row) > 1 &&
      row.state !== 'withdrawn' &&
      t('edition.number', {edition: findingVersionNumber(row)}),
    row.stance && row.state !== 'issued' && t('answer.stance', {stance: row.stance}),
    awaitsAuditorReply(row) && t('answer.awaitsReply'),
    row.proposed && t('edition.mark'),
  ]
    .filter(Boolean)
    .join(' · ') || null

export const missingText = (row: FindingTable, t: Translate): string | null =>
  missingFindingParts(row)
    .map((part) => t(`finding.field.${part}`))
    .join(', ') || null
