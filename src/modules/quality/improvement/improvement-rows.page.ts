import {formatDay} from '#thai'
import type {PageViewerContext} from '#web'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import {improvementPath, isImprovementOverdue, isImprovementPlanned} from './improvement.ts'
import type {EarlierImprovement, ImprovementActionTable, ImprovementFollowUpTable} from './tables.ts'

const tones = {open: 'info', done: 'attention', closed: 'good', carried: 'neutral'} as const

export const improvementBadge = (row: ImprovementActionTable, {today, t}: Pick<PageViewerContext, 'today' | 't'>) =>
  isImprovementOverdue(row, today)
    ? {tone: 'attention', label: t('improvement.state.late')}
    : row.state === 'open' && !isImprovementPlanned(row)
      ? {tone: 'attention', label: t('improvement.state.unplanned')}
      : {
          tone: tones[row.state],
          label: t(row.sameAsId ? 'improvement.followed.same' : `improvement.state.${row.state}`),
        }

/**
 * Builds the table rows for improvement actions. `followUps` are shown inline for an external assessor, who cannot open
 * an improvement's own page.
 */
export const improvementRows = (
  rows: readonly (ImprovementActionTable | EarlierImprovement)[],
  reader: Pick<PageViewerContext, 'lang' | 'today' | 't'>,
  followUps: readonly ImprovementFollowUpTable[] | null = null,
) =>
  rows.map((row) => ({
    id: row.id,
    href: followUps ? null : improvementPath(row.id),
    notes: (followUps ?? [])
      .filter(({actionId}) => actionId === row.id)
      .map((each) =>
        [formatDay(each.onDay, reader.lang, 'short'), reader.t(`improvement.followed.${each.kind}`), each.words].join(
          ' · ',
        ),
      ),
    practice: row.practice,
    gap: row.gap,
    remedy: row.remedy,
    recommendation: row.recommendation === row.remedy ? null : row.recommendation,
    source: 'kind' in row ? assessmentName(row, reader.lang, reader.t) : null,
    owner: row.ownerName,
    dueOn: row.dueOn === null ? null : formatDay(row.dueOn, reader.lang, 'short'),
    badge: improvementBadge(row, reader),
  }))
