// Exports a year's audit schedule as a workbook. It has one row for each scheduled slot, each audit that still has days
// to schedule, and each absence of an auditor.
import type {Translate} from '#core'
import type {ExportCellValue} from '#lib/sheets'
import type {SpreadsheetExport} from '#services/lists'
import {fullName} from '#thai'
import {listUnscheduledWork, type ScheduleData, withoutMissedSlots} from './schedule.page.ts'
import {type DateSpan, listFiscalYearMonths, personDaysByMonth} from './working-time.ts'

export function buildScheduleWorkbook(read: ScheduleData, t: Translate): SpreadsheetExport {
  const {unitId, year, auditors, calendar} = read
  const months = listFiscalYearMonths(year)
  const datesOf = ({fromDay, toDay}: DateSpan) => [{date: fromDay}, {date: toDay}]
  const scheduled = withoutMissedSlots(read).slots.map((slot) => {
    const byMonth = personDaysByMonth(slot, calendar)
    return [
      ...[t('timeline.kind.placed'), slot.name, slot.title, slot.agencyName, ...datesOf(slot), slot.personDays],
      ...months.map(({key}) => byMonth.get(key) || null),
      `${slot.number}/${slot.fiscalYear}`,
    ]
  })
  const unscheduled = listUnscheduledWork(read, false, t).map(({title, left, number}) => [
    t('schedule.unplaced'),
    null,
    title,
    null,
    null,
    null,
    left,
    ...months.map(() => null),
    number,
  ])
  // A workbook may be forwarded, so it omits the reason for an absence.
  const absences = read.leaves.flatMap((leave) => {
    const auditor = auditors.find(({id}) => id === leave.officialId)
    return auditor ? [[t('schedule.export.away'), fullName(auditor), null, null, ...datesOf(leave)]] : []
  })
  const rows: ExportCellValue[][] = [...scheduled, ...unscheduled, ...absences]
  return {
    name: t('schedule.sheet', {year}),
    sheet: t('audit.yearSheet', {year}),
    headings: [
      t('schedule.export.status'),
      t('schedule.slot.auditor'),
      t('schedule.slot.what'),
      t('schedule.export.agency'),
      t('schedule.slot.fromDay'),
      t('schedule.slot.toDay'),
      t('schedule.slot.personDays'),
      ...months.map(({month}) => t(`audit.month.${month}`)),
      t('engagement.number'),
    ],
    widths: [18, 28, 50, 40, 14, 14, 12, ...months.map(() => 7), 12],
    rows,
    count: rows.length,
    eventOf: (count) => ({
      type: 'audit.schedule.exported',
      subject: 'Unit',
      subjectId: unitId,
      unitId,
      after: {rows: count, year},
    }),
  }
}
