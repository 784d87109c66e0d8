// The HR report's table of opening staff, entries, departures and closing staff.
import type {GeneratedReportBlock, GeneratedReportContext} from '#services/live-pages'
import {type Day, formatNumber} from '#thai'
import type {OrderAction} from '../order/order.ts'
import {
  readStaffTurnover,
  reportedDepartureCauses,
  reportedJoiningReasons,
  type StaffMovement,
  type StaffTurnover,
} from './live.store.ts'

/**
 * Compares the headcount at the start of the year with last year's published HR report. Reports published by earlier
 * releases have no turnover table to compare with.
 */
async function explainOpening(
  {readPublished, fiscalYear, t}: GeneratedReportContext,
  {day, serving, remaining}: StaffTurnover['opening'],
) {
  const year = fiscalYear - 1
  const blocks = (await readPublished?.(year)) ?? []
  const comparisons = [
    {heading: t('yearTold.balance.title', {day}), figure: t('yearTold.balance.closing'), count: remaining},
    {heading: t('yearTold.report.staff', {day}), figure: t('yearTold.balance.staffAtEnd'), count: serving},
  ]
  return comparisons
    .flatMap(({heading, figure, count}) => {
      const published = blocks
        .find((block) => block.heading === heading)
        ?.table?.rows.at(-1)
        ?.at(-1)
      return published && published !== formatNumber(count)
        ? t('yearTold.balance.difference', {year, figure, published, count})
        : []
    })
    .slice(0, 1)
}

export async function buildStaffTurnoverBlocks(
  context: GeneratedReportContext,
  day: Day,
): Promise<GeneratedReportBlock[]> {
  const {db, provinceId, fiscalYear, t} = context
  const {opening, entries, departures, closing} = await readStaffTurnover(db, provinceId, fiscalYear, day)
  const row = (key: string, count: number) => [t(key), formatNumber(count)]
  const countByCause = (movements: StaffMovement[], named: OrderAction[], otherKey: string) =>
    [...named, null].map((cause) =>
      row(cause ? `order.kind.${cause}` : otherKey, movements.filter(({action}) => action === cause).length),
    )
  const rows = [
    row('yearTold.balance.opening', opening.remaining),
    ...countByCause(entries, reportedJoiningReasons, 'yearTold.balance.otherEntries'),
    row('yearTold.balance.entries', entries.length),
    ...countByCause(departures, reportedDepartureCauses, 'yearTold.balance.otherDepartures'),
    row('yearTold.balance.departures', departures.length),
    row('yearTold.balance.closing', closing.remaining),
  ]
  const notes = [
    t('yearTold.balance.method'),
    ...[opening, closing]
      .filter(({serving, remaining}) => serving !== remaining)
      .map((staff) => t('yearTold.balance.lastDay', {...staff, leaving: staff.serving - staff.remaining})),
    ...(await explainOpening(context, opening)),
  ]
  return [
    {
      heading: t('yearTold.balance.title', {day}),
      table: {head: [t('yearTold.balance.item'), t('yearTold.report.people')], rows},
    },
    ...notes.map((text) => ({text})),
  ]
}
