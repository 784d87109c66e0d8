import {can, type Translate} from '#core'
import {formatDay} from '#thai'
import {type PageReader, pageHead} from '#web'
import {engagementPath, engagementsPath, isConsulting, isOver} from '../../fieldwork/engagement/engagement.ts'
import {engagementTabs} from '../../fieldwork/engagement/engagement-tabs.page.ts'
import type {EngagementTable, FindingTable} from '../../tables.ts'
import {awaitsReply, editionOf, type Heard} from './answer/answer.ts'
import {standingBadge} from './board/board.page.ts'
import type {FindingRow} from './finding.store.ts'
import {findingPath, findingsOfPath, missingParts, takesDrafts} from './finding.ts'
import {severityBadge} from './severity.ts'

type Known = {severities: readonly string[]; names: ReadonlyMap<string, {name: string}>}

/**
 * Builds the rows of an engagement's findings. `names` holds the agencies by id. If `severities` is empty, all severity
 * badges have the same colour.
 */
export const findingsOfEngagement = (
  findings: readonly (FindingTable & Heard)[],
  {severities, names}: Known,
  {lang, t}: Pick<PageReader, 'lang' | 't'>,
) =>
  findings.map((row) => ({
    id: row.id,
    href: findingPath(row.id),
    number: row.number,
    title: row.title,
    agency: names.get(row.agencyId)?.name ?? '',
    severity: severityBadge(row, severities),
    state: standingBadge(row, t),
    dueOn: row.dueOn === null ? null : formatDay(row.dueOn, lang, 'short'),
    missing: row.state === 'draft' ? missingText(row, t) : null,
    heard: heardText(row, t),
    /** True for a serious finding that has not yet been reported to the governor. */
    urgent: row.seriousNotedOn !== null && row.seriousReportedOn === null && row.state !== 'withdrawn',
  }))

/** Summarises an issued finding's status: its version, the agency's stance, and any pending reply or amendment. */
const heardText = (row: FindingTable & Heard, t: Translate): string | null =>
  [
    editionOf(row) > 1 && row.state !== 'withdrawn' && t('edition.number', {edition: editionOf(row)}),
    row.stance && row.state !== 'issued' && t('answer.stance', {stance: row.stance}),
    awaitsReply(row) && t('answer.awaitsReply'),
    row.proposed && t('edition.mark'),
  ]
    .filter(Boolean)
    .join(' · ') || null

const missingText = (row: FindingTable, t: Translate): string | null =>
  missingParts(row)
    .map((part) => t(`finding.field.${part}`))
    .join(', ') || null

type Listed = {engagement: EngagementTable; rows: (FindingRow & Heard)[]; severities: readonly string[]}

/** Builds the list page of an engagement's findings (`/audit/engagements/:id/findings`). */
export function engagementFindingsPage({engagement, rows, severities}: Listed, reader: PageReader) {
  const {ability, t} = reader
  const names = new Map(rows.map(({agencyId, agencyName}) => [agencyId, {name: agencyName}]))
  const items = findingsOfEngagement(rows, {severities, names}, reader)
  const adds =
    can(ability, 'draft', 'Finding', {unitId: engagement.unitId}) &&
    takesDrafts(engagement) &&
    !isConsulting(engagement) &&
    !isOver(engagement)
  const incomplete = items.filter(({missing}) => missing !== null).length
  return {
    ...pageHead(
      t('finding.many'),
      {label: t('finding.engagements'), href: engagementsPath},
      {label: engagement.title, href: engagementPath(engagement.id)},
    ),
    tabs: engagementTabs(engagement, reader, 'findings'),
    lead: t('finding.list.lead', {count: items.length, incomplete}),
    add: adds ? `${findingsOfPath(engagement.id)}/new` : null,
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
