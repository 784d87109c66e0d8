// The plan as a table of items and years.
import type {Translate} from '#core'
import type {LongTermAuditPlanTable} from '../tables.ts'
import {type TrackRecord, trackText} from '../universe/track-record.ts'
import {itemPath, itemYears, yearsOf} from './long-term-audit-plan.ts'
import type {LongTermItem} from './long-term-item.store.ts'

/** `track`: that of its thing in the universe, if it has one. */
export type TrackedItem = LongTermItem & {track: TrackRecord | null}

/** `marks` and `totals` are in the order of `years`. */
export function matrixOf(row: LongTermAuditPlanTable, items: readonly TrackedItem[], drafts: boolean, t: Translate) {
  const years = yearsOf(row)
  const rows = items.map((item) => rowOf(item, years, drafts, t))
  return {
    years,
    rows,
    totals: years.map((year, at) => ({year, count: rows.filter(({marks}) => marks[at]?.planned).length})),
    empty: {why: t('audit.longTerm.noItems'), todo: t('audit.longTerm.noItemsTodo'), action: null},
  }
}

function rowOf(item: TrackedItem, years: readonly number[], drafts: boolean, t: Translate) {
  const planned = new Set(itemYears(item))
  return {
    id: item.id,
    what: item.what,
    agency: item.agencyName,
    closed: item.agencyClosedOn === null ? null : {tone: 'attention', label: t('audit.longTerm.closed')},
    kind: t(`audit.kind.${item.kind}`),
    why: item.why,
    track: item.track && trackText(item.track, t),
    marks: years.map((year) => ({year, planned: planned.has(year)})),
    edit: drafts ? `${itemPath(item.planId, item.id)}/edit` : null,
  }
}
