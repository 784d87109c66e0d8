import type {Translate} from '#core'
import {buddhistEraYearOffset, formatDay, type Lang, weekdayOf} from '#thai'
import {callout, type FormViewContext} from '#web'
import type {HolidayEntry} from './holiday.ts'
import {buildRejectedChangeCallout} from './setting.page.ts'
import type {HolidayChangeTable} from './tables.ts'

const holidaysPath = '/settings/holidays'

const crumbsTo = (t: Translate, ...more: {label: string; href: string | null}[]) => [
  {label: t('setting.holiday.title'), href: more.length > 0 ? holidaysPath : null},
  ...more,
]

const buildSourceBadge = ({source, certainty, removed}: HolidayEntry, t: Translate) => {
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

type YearPage = {year: number; years: number[]; lines: HolidayEntry[]; may: boolean; t: Translate; lang: Lang}

/** The holidays of a year (Buddhist Era), with links to other years. */
export function holidaysPage({year, years, lines, may, t, lang}: YearPage) {
  const open = lines.filter(({removed}) => !removed)
  const covered = years.includes(year)
  const doubtful = open.some(({source, certainty}) => source === 'shipped' && certainty === 'doubtful')
  const warning = !covered ? 'uncovered' : doubtful ? 'doubtful' : null
  return {
    title: t('setting.holiday.title'),
    crumbs: crumbsTo(t),
    year,
    lead: t('setting.holiday.lead', {year, count: open.length}),
    years: [...new Set([...years, year])].sort().map((each) => ({
      year: each,
      label: t('setting.holiday.year', {year: each}),
      href: `${holidaysPath}?year=${each}`,
      current: each === year,
    })),
    warning:
      warning &&
      callout('attention', t(`setting.holiday.${warning}.title`, {year}), t(`setting.holiday.${warning}.text`)),
    can: {change: may},
    more: may
      ? [{label: t('setting.holiday.addYear'), href: `${holidaysPath}/years/new?year=${year}`, icon: 'calendar'}]
      : [],
    items: lines.map((row) => buildHolidayRow(row, t, lang)),
    next: null,
    total: lines.length,
  }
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
