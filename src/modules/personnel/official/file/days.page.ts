// The important days of an official's service, with how long ago or how far ahead they are, and what HR is following
// up.

import type {Translate} from '#core'
import {type Day, formatDay, type Lang} from '#thai'
import {type Fact, fact} from '#web'
import type {StatusRow} from '../official-file.store.ts'
import type {OfficialRow} from '../official-row.ts'
import {type Break, breaksInFile, breaksSince, countedFrom, lastingBreak, monthsBetween} from '../tenure/index.ts'

type Locale = {lang: Lang; t: Translate}
type May = (field: string) => boolean

const dayFact = (field: string, day: Day | null, note: string | null, {lang, t}: Locale): Fact =>
  fact(t(`official.field.${field}`), day === null ? null : formatDay(day, lang, 'short'), {
    note: day === null ? null : note,
  })

/** The birth date with the age, entry with the years of service, and retirement with the years left. */
export function daysOf(
  row: OfficialRow,
  statuses: readonly StatusRow[],
  may: May,
  {lang, t, today}: Locale & {today: Day},
): Fact[] {
  const locale = {lang, t}
  const breaks = breaksInFile(row.enteredOn, statuses)
  const since = (day: Day) => servedSince(day, breaksSince(day, breaks), today, t)
  const facts: Fact[] = []
  if (may('birthDate'))
    facts.push(
      dayFact('birthDate', row.birthDate, t('official.days.age', {years: yearsOf(row.birthDate, today)}), locale),
    )
  if (may('enteredOn')) facts.push(dayFact('enteredOn', row.enteredOn, since(row.enteredOn), locale))
  const {positionSince} = row
  if (may('positionSince'))
    facts.push(dayFact('positionSince', positionSince, positionSince && since(positionSince), locale))
  if (may('retiresOn') && row.retiresOn !== null) {
    const gone = lastingBreak(breaks)
    const note = gone ? null : leftOf(row.retiresOn, today, t)
    facts.push(dayFact('retiresOn', gone ? gone.from : row.retiresOn, note, locale))
  }
  return facts
}

const leftOf = (day: Day, today: Day, t: Translate): string =>
  day > today ? t('official.days.left', {stretch: stretchOf(today, day, t)}) : t('official.days.passed')

/** The time in service since a day; null if the file does not say when it ended. */
function servedSince(since: Day, breaks: readonly Break[], today: Day, t: Translate): string | null {
  const last = breaks.at(-1)
  const end = last && last.backOn === null ? last.from : today
  const start = countedFrom(since, breaks)
  if (end === null || start > end) return null
  const key = breaks.some(({from}) => from === null) ? 'servedAtLeast' : last ? 'served' : 'ago'
  return t(`official.days.${key}`, {stretch: stretchOf(start, end, t)})
}

const yearsOf = (from: Day, to: Day): number => Math.max(0, Math.floor(monthsBetween(from, to) / 12))

function stretchOf(from: Day, to: Day, t: Translate): string {
  const months = monthsBetween(from, to)
  const years = Math.floor(months / 12)
  if (years === 0) return t('official.days.months', {months})
  return months % 12 === 0 ? t('official.days.years', {years}) : t('official.days.both', {years, months: months % 12})
}

/** Probation, absence and a disciplinary case, each only if the official has one. */
export function followedUp(row: OfficialRow, may: May, locale: Locale): Fact[] {
  const {t} = locale
  const facts: Fact[] = []
  if (row.onProbationSince !== null && may('onProbationSince')) {
    const counted = t('official.days.evaluations', {count: row.probationEvaluations})
    const extended = t(row.probationExtendedAgain === 1 ? 'official.days.extendedTwice' : 'official.days.extended')
    const note = row.probationExtended === 1 ? `${counted} · ${extended}` : counted
    facts.push(dayFact('onProbationSince', row.onProbationSince, note, locale))
  }
  if (row.absentSince !== null && may('absentSince')) {
    const cause = row.absenceExcused === null ? 'unknown' : row.absenceExcused === 1 ? 'yes' : 'no'
    facts.push(dayFact('absentSince', row.absentSince, t(`official.excused.${cause}`), locale))
  }
  if (row.disciplinaryCaseOpenedOn !== null && may('disciplinaryCaseOpenedOn'))
    facts.push(dayFact('disciplinaryCaseOpenedOn', row.disciplinaryCaseOpenedOn, null, locale))
  return facts
}
