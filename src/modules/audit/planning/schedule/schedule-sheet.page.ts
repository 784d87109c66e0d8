// The schedule of a year as a table for signing, in landscape format.
import {translator} from '#core'
import {noticesOf, rowsOf, type ScheduleRead, unplacedOf} from './schedule.page.ts'
import {scheduleOf} from './slot.ts'
import {monthsOfYear, type Span, workingDaysIn} from './working-time.ts'

/** Official papers are in Thai, whatever the reader's language. */
const t = translator('th')

const daysOf = ({fromDay, toDay}: Span): string => {
  const from = Number(fromDay.slice(8))
  const to = Number(toDay.slice(8))
  return from === to ? String(from) : `${from}–${to}`
}

export function scheduleSheet(read: ScheduleRead & {unitName: string}, hasGap: boolean) {
  const {year, calendar, unitName} = read
  const months = monthsOfYear(year)
  return {
    title: t('schedule.sheet', {year}),
    crumbs: [],
    back: scheduleOf(year),
    unit: unitName,
    gap: hasGap ? t('engagement.gap') : null,
    notes: [
      ...noticesOf(months, calendar, t).map(({title}) => t('schedule.sheetNoTable', {title})),
      ...unplacedOf(read, false, t).map(({title, left}) => t('schedule.sheetUnplaced', {title, left})),
    ],
    months: months.map((month) => ({
      label: t(`audit.month.${month.month}`),
      working: workingDaysIn(month, calendar),
    })),
    items: rowsOf(read, months).map(({name, months: own}) => ({
      name,
      taken: own.reduce((sum, {taken}) => sum + taken, 0),
      months: own.map(({slots, leaves, taken}) => ({
        lines: [
          ...slots.map(({slot, span, days}) => `${daysOf(span)}: ${slot.title} (${days})`),
          // the sheet hangs on a wall, so it does not say why somebody is absent
          ...leaves.map(({span}) => `${daysOf(span)}: ${t('schedule.away')}`),
        ],
        taken,
      })),
    })),
    next: null,
  }
}
