import type {Translate} from '#core'
import {buddhistEraYearOffset, type Day, formatDay, type Lang, weekdayOf, yearOf} from '#thai'
import type {FormViewContext} from '#web'
import {readFilters} from '#web/fields'
import {buddhistYearSchema, type HolidayEntry} from './holiday.ts'
import {buildRejectedChangeCallout} from './setting.page.ts'
import type {HolidayChangeTable} from './tables.ts'

export const holidaysPath = '/settings/holidays'

const crumbsTo = (t: Translate, ...more: {label: string; href: string | null}[]) => [
  {label: t('setting.holiday.title'), href: more.length > 0 ? holidaysPath : null},
  ...more,
]

export const buildSourceBadge = ({source, certainty, removed}: HolidayEntry, t: Translate) => {
  if (removed) return {label: t('setting.holiday.source.removed'), tone: 'neutral'}
  if (source === 'office') return {label: t('setting.holiday.source.office'), tone: 'info'}
  if (certainty === 'doubtful') return {label: t('setting.holiday.source.doubtful'), tone: 'attention'}
  return {label: t('setting.holiday.source.shipped'), tone: 'good'}
}

const buildHolidayRow = (row: HolidayEntry, t: Translate, lang: Lang) => ({
  day: row.day,
  href: `${holidaysPath}/${row.day}`,
  weekday: t(`setting.weekday.${weekdayOf(row.day)}`),
  name: lang === 'th' ? row.nameTh : row.nameEn,
  source: row.source,
  certainty: row.certainty,
  removed: row.removed,
  badge: buildSourceBadge(row, t),
  by: row.change?.setByName ?? null,
})

/** The Buddhist year in the query string; by default this year. */
export function readHolidayYear(query: Readonly<Record<string, unknown>>, today: Day): number {
  const {year} = readFilters(query, {year: (text) => buddhistYearSchema().safeParse(text).data})
  return year ?? yearOf(today) + buddhistEraYearOffset
}

/** The page of the form that adds a day or a whole year. */
export function holidayFormPage(titleKey: string, action: string, {form, state}: FormViewContext, t: Translate) {
  const title = t(titleKey)
  return {
    title,
    crumbs: crumbsTo(t, {label: title, href: null}),
    form,
    refused: buildRejectedChangeCallout(state, t),
    action,
  }
}

/** Formats holidays one per line, in the format that `parseHolidayYear` reads. */
export const formatHolidayYear = (rows: HolidayEntry[]): string =>
  rows
    .filter(({removed}) => !removed)
    .map(({day, nameTh}) => `${formatDay(day, 'th', 'short')} ${nameTh}`)
    .join('\n')

type DayPage = {
  line: HolidayEntry
  changes: HolidayChangeTable[]
  may: boolean
  shown: FormViewContext
  t: Translate
  lang: Lang
}

/** Builds the page of one holiday, with its change history and the form to remove or restore it. */
export function holidayPage({line, changes, may, shown: {form, state}, t, lang}: DayPage) {
  const row = buildHolidayRow(line, t, lang)
  const title = row.name
  const year = Number(line.day.slice(0, 4)) + buddhistEraYearOffset
  const verb = line.removed ? 'restoration' : 'removal'
  return {
    title,
    crumbs: [
      {label: t('setting.holiday.title'), href: `${holidaysPath}?year=${year}`},
      {label: formatDay(line.day, lang, 'short'), href: null},
    ],
    holiday: row,
    state: row.badge,
    what: t(`setting.holiday.${verb}.what`),
    verb: t(`setting.holiday.${verb}.submit`),
    action: `${holidaysPath}/${line.day}/${verb}`,
    back: `${holidaysPath}?year=${year}`,
    can: {change: may},
    form,
    refused: buildRejectedChangeCallout(state, t),
    history: changes.map((change) => ({
      what: t(`setting.holiday.said.${change.verb}`),
      who: change.setByName,
      actingFor: null,
      at: change.setAt,
      note: change.reason,
      tone: 'neutral',
    })),
  }
}
