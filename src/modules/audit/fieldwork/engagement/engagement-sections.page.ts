// The section links on an engagement's page: one line for each part of the work, with its status.

import {can} from '#core'
import type {PageViewerContext} from '#web'
import {listControlGaps, matrixControlStatus} from '../matrix/matrix.ts'
import {findProgrammeApproval} from '../programme/programme.ts'
import {canInspectFindings} from '../team/finding-access.ts'
import {isReportedOnPaper} from './at-report.ts'
import {engagementPath, hasReachedState, isConsulting, isEngagementClosedOrCancelled} from './engagement.ts'
import {isFindingIncomplete, isFindingOpenOrDraft} from './gates.ts'
import {type EngagementWithRelatedRecords, listTeamOnDate} from './read-engagement.ts'

type SectionLink = {label: string; note: string; href: string; tone: 'neutral' | 'good' | 'attention'}

/** Builds one section link. `key` is the last part of both its message key and its URL. */
type LinkBuilder = (key: string, note: string, tone?: SectionLink['tone']) => SectionLink

export function buildEngagementSectionLinks(
  file: EngagementWithRelatedRecords,
  reader: PageViewerContext,
): SectionLink[] {
  const {engagement} = file
  const {ability, t} = reader
  const rowOf: LinkBuilder = (key, note, tone = 'neutral') => ({
    label: t(`engagement.room.${key}`),
    note,
    href: `${engagementPath(engagement.id)}/${key}`,
    tone,
  })
  const team = teamLink(file, reader, rowOf)
  const programme = isConsulting(engagement)
    ? []
    : [matrixLink(file, reader, rowOf), programmeLink(file, reader, rowOf)]
  const papers = papersLink(file, reader, rowOf)
  const ledgers = can(ability, 'read', 'Ledger', {...engagement, engagementId: engagement.id})
    ? [rowOf('ledgers', t('engagement.room.ledgersNote'))]
    : []
  // A peer reviewer sees only the sections needed for the review.
  if (!canInspectFindings(ability, engagement)) return [...programme, papers, ...ledgers, team]
  return [
    team,
    ...programme,
    papers,
    ...ledgers,
    ...(isConsulting(engagement) ? [] : [findingsLink(file, reader, rowOf), reportLink(file, reader, rowOf)]),
    ...(can(ability, 'read', 'DocumentRequest', engagement) ? [requestsLink(file, reader, rowOf)] : []),
    ...countedLinks(file, reader, rowOf),
  ]
}

function teamLink(
  {small, impairments}: EngagementWithRelatedRecords,
  {today, t}: PageViewerContext,
  rowOf: LinkBuilder,
): SectionLink {
  const team = listTeamOnDate(small, today)
  const barred = impairments.filter(({bars}) => bars).length
  if (barred > 0) return rowOf('team', t('engagement.room.teamImpaired', {count: barred}), 'attention')
  if (team.length === 0) return rowOf('team', t('engagement.room.teamNone'), 'attention')
  return rowOf('team', team.map(({whoName}) => whoName ?? '').join(', '), 'good')
}

function matrixLink(
  {engagement, matrix}: EngagementWithRelatedRecords,
  {t}: PageViewerContext,
  rowOf: LinkBuilder,
): SectionLink {
  const count = matrix.length
  if (count === 0) return rowOf('matrix', t('matrix.room.none'))
  if (!hasReachedState(engagement, 'fieldwork')) return rowOf('matrix', t('matrix.room.planned', {count}))
  const open = matrix.filter((row) => matrixControlStatus(row) === 'open').length
  const gaps = listControlGaps(matrix).length - open
  return rowOf('matrix', t('matrix.room.tested', {count, gaps, open}), open === 0 ? 'good' : 'neutral')
}

const programmeLink = (file: EngagementWithRelatedRecords, {t}: PageViewerContext, rowOf: LinkBuilder): SectionLink =>
  rowOf(
    'programme',
    t('engagement.room.programmeNote', {count: file.procedures.length}),
    findProgrammeApproval(file) ? 'good' : 'neutral',
  )

function papersLink({papers}: EngagementWithRelatedRecords, {t}: PageViewerContext, rowOf: LinkBuilder): SectionLink {
  const count = papers.length
  const reviewed = papers.filter(({state}) => state === 'reviewed').length
  const notes = papers.reduce((sum, {openNotes}) => sum + openNotes, 0)
  const key = notes > 0 ? 'papersNoteWithNotes' : 'papersNote'
  const done = count > 0 && reviewed === count && notes === 0
  return rowOf('papers', t(`engagement.room.${key}`, {count, reviewed, notes}), done ? 'good' : 'neutral')
}

function findingsLink(
  {engagement, findings}: EngagementWithRelatedRecords,
  {t}: PageViewerContext,
  rowOf: LinkBuilder,
): SectionLink {
  if (isReportedOnPaper(engagement)) return rowOf('findings', t('auditPaper.inScan'))
  const count = findings.filter(({state}) => state !== 'withdrawn').length
  const incomplete = findings.filter(isFindingIncomplete).length
  return incomplete > 0
    ? rowOf('findings', t('engagement.room.findingsIncomplete', {count, incomplete}), 'attention')
    : rowOf('findings', t('engagement.room.findingsNote', {count, open: findings.filter(isFindingOpenOrDraft).length}))
}

function reportLink(
  {engagement, small}: EngagementWithRelatedRecords,
  {t}: PageViewerContext,
  rowOf: LinkBuilder,
): SectionLink {
  if (isReportedOnPaper(engagement)) return rowOf('report', t('auditPaper.act.noted'), 'good')
  const latest = small.report.at(-1)
  return rowOf('report', latest ? t(`report.state.${latest.words ?? 'draft'}`) : t('engagement.room.reportNone'))
}

function requestsLink(
  {engagement, small}: EngagementWithRelatedRecords,
  {today, t}: PageViewerContext,
  rowOf: LinkBuilder,
): SectionLink {
  const waiting = isEngagementClosedOrCancelled(engagement)
    ? []
    : small.request.filter(({toDay, more}) => toDay === null && more === null)
  const late = waiting.filter(({fromDay}) => (fromDay ?? '') < today).length
  return late > 0
    ? rowOf('requests', t('engagement.room.requestsLate', {count: late}), 'attention')
    : rowOf('requests', t('engagement.room.requestsNote', {count: small.request.length, waiting: waiting.length}))
}

function countedLinks(
  {engagement, small}: EngagementWithRelatedRecords,
  {t}: PageViewerContext,
  rowOf: LinkBuilder,
): SectionLink[] {
  const hours = small.hours.reduce((sum, {amount}) => sum + (amount ?? 0), 0) / 60
  return [
    rowOf('meetings', t('engagement.room.meetingsNote', {count: small.meeting.length})),
    rowOf('hours', t('engagement.room.hoursNote', {hours, days: engagement.personDays})),
    rowOf('distribution', t('engagement.room.distributionNote', {count: small.distribution.length})),
  ]
}
