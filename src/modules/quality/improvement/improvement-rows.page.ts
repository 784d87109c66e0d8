import {formatDay} from '#thai'
import type {PageReader} from '#web'
import {improvementPath, isLate, isPlanned} from './improvement.ts'
import type {ImprovementActionTable} from './tables.ts'

const tones = {open: 'info', done: 'attention', closed: 'good', carried: 'neutral'} as const

export const actionBadge = (row: ImprovementActionTable, {today, t}: Pick<PageReader, 'today' | 't'>) =>
  isLate(row, today)
    ? {tone: 'attention', label: t('improvement.state.late')}
    : row.state === 'open' && !isPlanned(row)
      ? {tone: 'attention', label: t('improvement.state.unplanned')}
      : {tone: tones[row.state], label: t(`improvement.state.${row.state}`)}

export const actionRows = (rows: readonly ImprovementActionTable[], reader: Pick<PageReader, 'lang' | 'today' | 't'>) =>
  rows.map((row) => ({
    id: row.id,
    href: improvementPath(row.id),
    practice: row.practice,
    gap: row.gap,
    remedy: row.remedy,
    owner: row.ownerName,
    dueOn: row.dueOn === null ? null : formatDay(row.dueOn, reader.lang, 'short'),
    badge: actionBadge(row, reader),
  }))
