// The holidays of one calendar year, which everybody may see.
import {can} from '#core'
import {defineList} from '#services/lists'
import {buddhistEraYearOffset, weekdayOf} from '#thai'
import {callout} from '#web'
import {buildSourceBadge, holidaysPath, readHolidayYear} from './holiday.page.ts'
import {holidayYears, listYearHolidays} from './holiday.store.ts'
import type {HolidayEntry} from './holiday.ts'

export const holidayList = defineList<HolidayEntry>({
  path: holidaysPath,
  title: 'setting.holiday.title',
  allows: () => true,
  isGrouped: false,
  exports: false,
  view: 'settings/holiday/index',
  async open({deps: {db}, ability, query, today, lang, t}) {
    const year = readHolidayYear(query, today)
    const holidays = await listYearHolidays(db, year - buddhistEraYearOffset)
    const years = (await holidayYears(db)).map((each) => each + buddhistEraYearOffset)
    const observed = holidays.filter(({removed}) => !removed)
    const isDoubtful = observed.some(({source, certainty}) => source === 'shipped' && certainty === 'doubtful')
    const warning = years.includes(year) ? (isDoubtful ? 'doubtful' : null) : 'uncovered'
    const mayChange = can(ability, 'change', 'Holiday', {})
    return {
      columns: [
        {
          name: 'day',
          label: t('setting.holiday.day'),
          kind: 'day',
          value: (row) => row.day,
          remarks: (row) => [t(`setting.weekday.${weekdayOf(row.day)}`)],
        },
        {
          name: 'name',
          label: t('setting.holiday.name'),
          value: (row) => (lang === 'th' ? row.nameTh : row.nameEn),
          sortOnly: true,
        },
        {
          name: 'source',
          label: t('setting.holiday.sourceHead'),
          value: (row) => buildSourceBadge(row, t).label,
          tone: (row) => buildSourceBadge(row, t).tone,
          remarks: (row) => [row.change?.setByName],
        },
      ],
      readAll: () => holidays,
      href: ({day}) => `${holidaysPath}/${day}`,
      page: () => ({
        lead: t('setting.holiday.lead', {year, count: observed.length}),
        add: mayChange && {label: t('setting.holiday.add'), href: `${holidaysPath}/new`},
        links: [mayChange && {label: t('setting.holiday.addYear'), href: `${holidaysPath}/years/new?year=${year}`}],
        slots: {
          calendarYears: [...new Set([...years, year])].map((each) => ({
            year: each,
            href: `${holidaysPath}?year=${each}`,
            current: each === year,
          })),
          warning:
            warning &&
            callout('attention', t(`setting.holiday.${warning}.title`, {year}), t(`setting.holiday.${warning}.text`)),
        },
      }),
    }
  },
})
