// A live page with the centre's processing times. It counts only closed matters, because an open matter that vanished
// from the count would reveal a handover to HR.

import {partsShown} from '#lib'
import type {LivePage} from '#services/live-pages'
import {readSetting} from '#services/settings'
import {daysBetween, formatNumber} from '#thai'
import {natures} from '../matter/matter.ts'
import {endedIn} from './report.store.ts'
import {yearPeriod} from './report.ts'

const hidden = '*'

export const complaintTimes: LivePage = async ({db, provinceId, fiscalYear, on, t}) => {
  const period = yearPeriod(fiscalYear, on)
  const ended = await endedIn(db, provinceId, period)
  const least = await readSetting(db, 'centre.smallestShown', on)
  if (ended.length < least) return null
  const median = (some: typeof ended, end: 'toldOn' | 'closedOn') => {
    const days = some.flatMap((it) => (it[end] ? Math.max(0, daysBetween(it.receivedOn, it[end])) : []))
    days.sort((one, other) => one - other)
    const middle = ((days[(days.length - 1) >> 1] ?? 0) + (days[days.length >> 1] ?? 0)) / 2
    return days.length < least ? hidden : String(middle)
  }
  const row = (name: string, some: typeof ended, count: number | null) =>
    count === null
      ? [name, hidden, hidden, hidden]
      : [name, formatNumber(count), ...(count > 0 ? [median(some, 'toldOn'), median(some, 'closedOn')] : ['-', '-'])]
  const groups = natures.map((nature) => ended.filter((it) => it.nature === nature))
  const counts = partsShown(
    groups.map(({length}) => length),
    least,
  )
  return [
    {
      text: t('yearTold.times.lead', {from: period.from, day: period.until}),
      table: {
        head: ['nature', 'ended', 'told', 'closed'].map((name) => t(`yearTold.times.${name}`)),
        rows: [
          ...natures.map((nature, at) => row(t(`matter.nature.${nature}`), groups[at] ?? [], counts[at] ?? null)),
          row(t('yearTold.sum'), ended, ended.length),
        ],
      },
    },
    {text: t('yearTold.times.note', {least})},
  ]
}
