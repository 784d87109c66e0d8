// Formats and counts the statuses of duty items.
import type {Translate} from '#core'
import type {Day} from '#thai'
import {dutyItemPath} from '../duty.ts'
import type {DutyItemSummary} from './summary.store.ts'

export const dutyItemTones = {open: 'info', late: 'attention', done: 'good', waived: 'neutral', dropped: 'neutral'}

export const isDutyItemOverdue = ({state, dueOn}: Pick<DutyItemSummary, 'state' | 'dueOn'>, today: Day) =>
  state === 'open' && dueOn < today

export const isDutyItemUnowned = ({state, owner, ownerLeft}: DutyItemSummary) =>
  state === 'open' && (!owner || Boolean(ownerLeft))

/**
 * Builds the table rows for duty items. Each label is translated only once, because a year may have hundreds of items.
 */
export function buildDutyItemRows(all: readonly DutyItemSummary[], today: Day, t: Translate) {
  const badges = new Map(
    Object.entries(dutyItemTones).map(([is, tone]) => [is, {tone, label: t(`dutyItem.state.${is}`)}]),
  )
  const nobody = t('dutyItem.nobody')
  const left = t('dutyItem.ownerLeft')
  return all.map((item) => ({
    id: item.id,
    href: dutyItemPath(item.id),
    code: item.code,
    title: item.title,
    state: item.state,
    badge: badges.get(isDutyItemOverdue(item, today) ? 'late' : item.state) ?? null,
    owner: item.owner,
    lacks: isDutyItemUnowned(item) ? (item.owner ? left : nobody) : null,
    dueOn: item.dueOn,
    evidence: Number(item.evidence),
  }))
}

export function countDutyItemsByStatus(all: readonly DutyItemSummary[], today: Day) {
  const counts = {all: 0, settled: 0, done: 0, waived: 0, late: 0, orphans: 0}
  for (const item of all) {
    if (item.state === 'dropped') continue
    counts.all += 1
    if (item.state !== 'open') counts.settled += 1
    if (item.state === 'done' || item.state === 'waived') counts[item.state] += 1
    if (isDutyItemOverdue(item, today)) counts.late += 1
    if (isDutyItemUnowned(item)) counts.orphans += 1
  }
  return counts
}
