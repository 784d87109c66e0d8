// Tells a reader who asks about the time before the office's records begin that its figures are not known.
import {addDays} from '#thai'
import type {Arrangement} from './arrangement.ts'
import type {List, ListRequest, OpenedList} from './list.ts'

/** Adds `completeFrom` and its note, if the reader groups or filters by a date and may reach back before that day. */
export async function withRecordsBegin<Row>(
  {recordsBegin}: List<Row>,
  source: OpenedList<Row>,
  {countBy, selections, ranges}: Arrangement<Row>,
  {deps, today, t}: ListRequest,
): Promise<OpenedList<Row>> {
  const dateRanges = ranges.filter(({column}) => column.kind === 'day')
  const periods = selections.filter(({dimension, isExcluded}) => dimension.periodOf && !isExcluded)
  const isAboutTime = dateRanges.length + periods.length > 0 || countBy.some(({periodOf}) => periodOf)
  if (!recordsBegin || !isAboutTime) return source
  const day = await recordsBegin(deps.db, today)
  const completeFrom = day ?? today
  const isCovered =
    dateRanges.some(({from}) => from !== null && from >= completeFrom) ||
    periods.some(({dimension, key}) => key > (dimension.periodOf?.(addDays(completeFrom, -1)) ?? key))
  const note = day ? t('setting.records.partly', {day}) : t('list.recordsBeginUnknown')
  return {...source, completeFrom, notes: [...(isCovered ? [] : [note]), ...(source.notes ?? [])]}
}
