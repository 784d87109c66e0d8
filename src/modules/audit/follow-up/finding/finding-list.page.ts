import {can, type Translate} from '#core'
import {formatDay} from '#thai'
import {type PageViewerContext, pageHead} from '#web'
import {
  engagementPath,
  engagementsPath,
  isConsulting,
  isEngagementClosedOrCancelled,
} from '../../fieldwork/engagement/engagement.ts'
import {engagementTabs} from '../../fieldwork/engagement/engagement-tabs.page.ts'
import type {EngagementTable, FindingTable} from '../../tables.ts'
import {awaitsAuditorReply, type FindingResponseSummary, findingVersionNumber} from './answer/answer.ts'
import {findingProgressBadge} from './board/board.page.ts'
import type {FindingRow} from './finding.store.ts'
import {
  acceptsDraftFindings,
  commonFindingPath,
  engagementFindingsPath,
  findingPath,
  missingFindingParts,
} from './finding.ts'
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
    /** True for a serious finding that has not yet been reported to the governor. */
    urgent: row.seriousNotedOn !== null && row.seriousReportedOn === null && row.state !== 'withdrawn',
  }))

/** Summarises an issued finding's status: its version, the agency's stance, and any pending reply or amendment. */
const responseStatusText = (row: FindingTable & FindingResponseSummary, t: Translate): string | null =>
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

const missingText = (row: FindingTable, t: Translate): string | null =>
  missingFindingParts(row)
    .map((part) => t(`finding.field.${part}`))
    .join(', ') || null

type FindingListData = {
  engagement: EngagementTable
  rows: (FindingRow & FindingResponseSummary)[]
  severities: readonly string[]
  isRound: boolean
}

/** Builds the list page of an engagement's findings (`/audit/engagements/:id/findings`). */
export function engagementFindingsPage(
  {engagement, rows, severities, isRound}: FindingListData,
  reader: PageViewerContext,
) {
  const {ability, t} = reader
  const names = new Map(rows.map(({agencyId, agencyName}) => [agencyId, {name: agencyName}]))
  const items = buildEngagementFindingRows(rows, {severities, names}, reader)
  const adds =
    can(ability, 'draft', 'Finding', {unitId: engagement.unitId}) &&
    acceptsDraftFindings(engagement) &&
    !isConsulting(engagement) &&
    !isEngagementClosedOrCancelled(engagement)
  const incomplete = items.filter(({missing}) => missing !== null).length
  return {
    ...pageHead(
      t('finding.many'),
      {label: t('finding.engagements'), href: engagementsPath},
      {label: engagement.title, href: engagementPath(engagement.id)},
    ),
    tabs: engagementTabs(engagement, reader, 'findings'),
    lead: t('finding.list.lead', {count: items.length, incomplete}),
    add: adds ? `${engagementFindingsPath(engagement.id)}/new` : null,
    addCommon: adds && isRound ? commonFindingPath(engagement.id) : null,
    items,
    next: null,
    total: items.length,
    empty: {
      why: t('finding.list.none'),
      todo: t(isConsulting(engagement) ? 'finding.problem.consulting' : 'finding.list.noneTodo'),
      action: null,
    },
  }
}
