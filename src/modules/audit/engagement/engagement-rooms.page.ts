// The rooms of an engagement: each part of the work in one line, with its state and a link to it.

import {can} from '#core'
import {gapsOf, standingOf} from '../matrix/matrix.ts'
import {programmeApproval} from '../programme/programme.ts'
import type {PageReader} from '../reader.ts'
import {inspects} from '../team/inspected.ts'
import {engagementPath, hasReached, isConsulting} from './engagement.ts'
import {isIncomplete, isOpen} from './gates.ts'
import {type EngagementFile, teamOf} from './read-engagement.ts'

type Room = {label: string; note: string; href: string; tone: 'neutral' | 'good' | 'attention'}

/** Makes one line. `key` names its label and the end of its address. */
type Line = (key: string, note: string, tone?: Room['tone']) => Room

export function roomsOf(file: EngagementFile, reader: PageReader): Room[] {
  const {engagement} = file
  const {ability, t} = reader
  const line: Line = (key, note, tone = 'neutral') => ({
    label: t(`engagement.room.${key}`),
    note,
    href: `${engagementPath(engagement.id)}/${key}`,
    tone,
  })
  const team = teamRoom(file, reader, line)
  const programme = isConsulting(engagement) ? [] : [matrixRoom(file, reader, line), programmeRoom(file, reader, line)]
  const papers = papersRoom(file, reader, line)
  const ledgers = can(ability, 'read', 'Ledger', {...engagement, engagementId: engagement.id})
    ? [line('ledgers', t('engagement.room.ledgersNote'))]
    : []
  // a peer from outside reads only the file he reviews
  if (!inspects(ability, engagement)) return [...programme, papers, ...ledgers, team]
  return [
    team,
    ...programme,
    papers,
    ...ledgers,
    ...(isConsulting(engagement) ? [] : [findingsRoom(file, reader, line), reportRoom(file, reader, line)]),
    ...(can(ability, 'read', 'DocumentRequest', engagement) ? [requestsRoom(file, reader, line)] : []),
    ...countedRooms(file, reader, line),
  ]
}

function teamRoom({small, impairments}: EngagementFile, {today, t}: PageReader, line: Line): Room {
  const team = teamOf(small, today)
  const barred = impairments.filter(({bars}) => bars).length
  if (barred > 0) return line('team', t('engagement.room.teamImpaired', {count: barred}), 'attention')
  if (team.length === 0) return line('team', t('engagement.room.teamNone'), 'attention')
  return line('team', team.map(({whoName}) => whoName ?? '').join(', '), 'good')
}

function matrixRoom({engagement, matrix}: EngagementFile, {t}: PageReader, line: Line): Room {
  const count = matrix.length
  if (count === 0) return line('matrix', t('matrix.room.none'))
  if (!hasReached(engagement, 'fieldwork')) return line('matrix', t('matrix.room.planned', {count}))
  const open = matrix.filter((row) => standingOf(row) === 'open').length
  const gaps = gapsOf(matrix).length - open
  return line('matrix', t('matrix.room.tested', {count, gaps, open}), open === 0 ? 'good' : 'neutral')
}

const programmeRoom = (file: EngagementFile, {t}: PageReader, line: Line): Room =>
  line(
    'programme',
    t('engagement.room.programmeNote', {count: file.procedures.length}),
    programmeApproval(file) ? 'good' : 'neutral',
  )

function papersRoom({papers}: EngagementFile, {t}: PageReader, line: Line): Room {
  const count = papers.length
  const reviewed = papers.filter(({state}) => state === 'reviewed').length
  const notes = papers.reduce((sum, {openNotes}) => sum + openNotes, 0)
  const key = notes > 0 ? 'papersNoteWithNotes' : 'papersNote'
  const done = count > 0 && reviewed === count && notes === 0
  return line('papers', t(`engagement.room.${key}`, {count, reviewed, notes}), done ? 'good' : 'neutral')
}

function findingsRoom({findings}: EngagementFile, {t}: PageReader, line: Line): Room {
  const count = findings.filter(({state}) => state !== 'withdrawn').length
  const incomplete = findings.filter(isIncomplete).length
  return incomplete > 0
    ? line('findings', t('engagement.room.findingsIncomplete', {count, incomplete}), 'attention')
    : line('findings', t('engagement.room.findingsNote', {count, open: findings.filter(isOpen).length}))
}

function reportRoom({small}: EngagementFile, {t}: PageReader, line: Line): Room {
  const latest = small.report.at(-1)
  return line('report', latest ? t(`report.state.${latest.words ?? 'draft'}`) : t('engagement.room.reportNone'))
}

function requestsRoom({small}: EngagementFile, {today, t}: PageReader, line: Line): Room {
  const waiting = small.request.filter(({toDay, more}) => toDay === null && more === null)
  const late = waiting.filter(({fromDay}) => (fromDay ?? '') < today).length
  return late > 0
    ? line('requests', t('engagement.room.requestsLate', {count: late}), 'attention')
    : line('requests', t('engagement.room.requestsNote', {count: small.request.length, waiting: waiting.length}))
}

function countedRooms({engagement, small}: EngagementFile, {t}: PageReader, line: Line): Room[] {
  const hours = small.hours.reduce((sum, {amount}) => sum + (amount ?? 0), 0) / 60
  return [
    line('meetings', t('engagement.room.meetingsNote', {count: small.meeting.length})),
    line('hours', t('engagement.room.hoursNote', {hours, days: engagement.personDays})),
    line('distribution', t('engagement.room.distributionNote', {count: small.distribution.length})),
  ]
}
