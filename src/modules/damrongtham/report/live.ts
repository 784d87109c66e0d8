// A page of the centre's processing times, calculated from current data. Only closed matters are counted. If open
// matters were counted too, a drop in the total would reveal that a complaint had been handed over to HR.

import {suppressSmallCounts} from '#lib'
import type {YearlyReportGenerator} from '#services/live-pages'
import {readSetting} from '#services/settings'
import {daysBetween, formatNumber} from '#thai'
import {matterNatures} from '../matter/matter.ts'
import {listMattersClosedInPeriod} from './report.store.ts'
import {yearReportPeriod} from './report.ts'

const suppressedMark = '*'

export const complaintHandlingTimesPage: YearlyReportGenerator = async ({db, provinceId, fiscalYear, on, t}) => {
  const period = yearReportPeriod(fiscalYear, on)
  const ended = await listMattersClosedInPeriod(db, provinceId, period)
  const minCount = await readSetting(db, 'centre.smallestShown', on)
  if (ended.length < minCount) return null
  const median = (some: typeof ended, end: 'toldOn' | 'closedOn') => {
    const days = some.flatMap((it) => (it[end] ? Math.max(0, daysBetween(it.receivedOn, it[end])) : []))
    days.sort((one, other) => one - other)
    const middle = ((days[(days.length - 1) >> 1] ?? 0) + (days[days.length >> 1] ?? 0)) / 2
    return days.length < minCount ? suppressedMark : String(middle)
  }
  const row = (name: string, some: typeof ended, count: number | null) =>
    count === null
      ? [name, suppressedMark, suppressedMark, suppressedMark]
      : [name, formatNumber(count), ...(count > 0 ? [median(some, 'toldOn'), median(some, 'closedOn')] : ['-', '-'])]
  const groups = matterNatures.map((nature) => ended.filter((it) => it.nature === nature))
  const counts = suppressSmallCounts(
    groups.map(({length}) => length),
    minCount,
  )
  return [
    {
      text: t('yearTold.times.lead', {from: period.from, day: period.until}),
      table: {
        head: ['nature', 'ended', 'told', 'closed'].map((name) => t(`yearTold.times.${name}`)),
        rows: [
          ...matterNatures.map((nature, at) => row(t(`matter.nature.${nature}`), groups[at] ?? [], counts[at] ?? null)),
          row(t('yearTold.sum'), ended, ended.length),
        ],
      },
    },
    {text: t('yearTold.times.note', {least: minCount})},
  ]
}
