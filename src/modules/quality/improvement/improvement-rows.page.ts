import {type Day, formatDay} from '#thai'
import type {PageViewerContext} from '#web'
import {assessmentName} from '../assessment/assessment-text.page.ts'
import {improvementPath, isImprovementOverdue, isImprovementPlanned} from './improvement.ts'
import type {EarlierImprovement, ImprovementActionTable, ImprovementFollowUpTable} from './tables.ts'

/** The message key and the tone of each state that a reader sees, in order. */
export const improvementProgress = {
  late: {key: 'improvement.state.late', tone: 'attention'},
  unplanned: {key: 'improvement.state.unplanned', tone: 'attention'},
  open: {key: 'improvement.state.open', tone: 'info'},
  done: {key: 'improvement.state.done', tone: 'attention'},
  closed: {key: 'improvement.state.closed', tone: 'good'},
  same: {key: 'improvement.followed.same', tone: 'neutral'},
  carried: {key: 'improvement.state.carried', tone: 'neutral'},
}

export function getImprovementProgress(row: ImprovementActionTable, today: Day): keyof typeof improvementProgress {
  if (isImprovementOverdue(row, today)) return 'late'
  if (row.state === 'open' && !isImprovementPlanned(row)) return 'unplanned'
  return row.sameAsId ? 'same' : row.state
}

export function improvementBadge(row: ImprovementActionTable, {today, t}: Pick<PageViewerContext, 'today' | 't'>) {
  const {key, tone} = improvementProgress[getImprovementProgress(row, today)]
  return {tone, label: t(key)}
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
