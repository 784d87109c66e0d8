// Formats deadlines (clocks) for a docket's page and for the list of all dockets' deadlines by date.

import type {Deps, Translate} from '#core'
import {isUnsure} from '#core/rules'
import {numberSources} from '#modules/compliance'
import {holidayCalendar} from '#services/settings'
import {addDays, type Day, daysBetween, formatDay, type Lang, weekdayOf} from '#thai'
import type {Section} from '../docket/section.ts'
import {type LawNumber, lawNumbers, lawOf} from '../law.ts'
import {type Clock, type ClockState, isInYears, isOpen, type Owner, type Timing, timingOf} from './clock.ts'
import {clocksOf} from './clocks.ts'
import {clocksOnPage, linkOf, type NextStep, type Watched} from './ticking.ts'

export async function wordingOf(deps: Deps, lang: Lang, t: Translate) {
  const [calendar, sourceOf] = await Promise.all([holidayCalendar(deps.db), numberSources(deps)])
  return {calendar, sourceOf, today: deps.clock.today(), lang, t}
}

type Wording = Awaited<ReturnType<typeof wordingOf>>

const dayText = (day: Day, {lang, t}: Wording) =>
  t('home.date', {weekday: t(`setting.weekday.${weekdayOf(day)}`), day: formatDay(day, lang, 'long')})

const tones: Record<ClockState, string> = {
  running: 'info',
  overdue: 'danger',
  met: 'good',
  late: 'attention',
  lapsed: 'neutral',
}
const soonDays = 7

function badgeOf({metOn}: Clock, {state, lastDay}: Timing, {today, t}: Wording) {
  const days = Math.abs(daysBetween(metOn ?? today, lastDay))
  const text = state === 'running' && days === 0 ? 'today' : state
  const tone = state === 'running' && days <= soonDays ? 'attention' : tones[state]
  return {tone, label: t(`deadline.state.${text}`, {days, day: metOn ?? lastDay})}
}

function holidayText({dueOn}: Clock, {holiday, state}: Timing, {calendar, lang, t}: Wording): string | null {
  const name = (lang === 'th' && calendar.holiday(dueOn)) || t('deadline.holiday.any')
  const text = holiday === 'stays' && state !== 'running' ? 'stayed' : holiday
  return text && t(`deadline.holiday.${text}`, {day: dueOn, name})
}

function describeSource(number: LawNumber, count: number, {sourceOf, t}: Wording) {
  const {certainty, isSetting, isOfRule, href} = sourceOf(lawNumbers[number])
  const isOwn = !isOfRule(count) || (isSetting && (certainty === 'practice' || !isUnsure(certainty)))
  return {href, words: t(isOwn ? 'deadline.ownNumber' : `rules.certainty.${certainty}`)}
}

function shownClock(clock: Clock, timing: Timing, link: NextStep | null, wording: Wording) {
  const {name, whose, from, number, count, addedDays, metOn} = clock
  const {lastDay, holiday, state} = timing
  const {t} = wording
  const counted = t(`deadline.${isInYears(number) ? 'years' : 'days'}`, {count, what: t(`deadline.${name}.from`), from})
  return {
    name,
    label: t(`deadline.${name}.name`),
    whose,
    owner: t(`deadline.whose.${name === 'fileGrievance' ? 'grievant' : whose}`),
    from,
    lastDay,
    lastDayWords: dayText(lastDay, wording),
    missedFrom: addDays(lastDay, 1),
    metOn,
    state,
    badge: badgeOf(clock, timing, wording),
    holiday,
    holidayWords: holidayText(clock, timing, wording),
    counted: addedDays > 0 ? `${counted} ${t('deadline.added', {addedDays})}` : counted,
    source: number && describeSource(number, count, wording),
    missed: state === 'met' ? null : t(`deadline.${name}.missed`, {day: addDays(lastDay, 1)}),
    way: link && isOpen(state) ? {label: t(`docket.step.${link.kind}`), href: link.href} : null,
  }
}

export const clockSection: Section = async ({deps, opened, lang, t}) => {
  const [law, wording] = await Promise.all([lawOf({deps, db: deps.db}), wordingOf(deps, lang, t)])
  const {calendar, today} = wording
  const clocks = clocksOf(opened, law, today).map((clock) => {
    const link = clock.metOn === null ? linkOf(opened, clock, today) : null
    const who = opened.accused.length > 1 ? opened.accused.find(({id}) => id === clock.accusedId) : undefined
    const shown = shownClock(
      clock,
      timingOf(clock, calendar, today),
      link && opened.allowed[link.by] ? link : null,
      wording,
    )
    return {...shown, accusedId: clock.accusedId, about: who?.name ?? null, href: null}
  })
  if (clocks.length === 0) return null
  const open = clocks.filter(({state}) => isOpen(state))
  const past = clocks.filter(({state}) => !isOpen(state))
  return {view: 'integrity/clock/_section', model: {open, past, pastCount: past.length}}
}

export const pageSize = 100

/** Builds one page of open deadlines, grouped by due date. The page may be printed, so it contains no names. */
export function clocksByDay(watched: Watched[], params: {whose: Owner | null; skip: number}, wording: Wording) {
  const {calendar, today, t} = wording
  const open = watched
    .flatMap(({docket, clocks}) =>
      clocks.map((each) => ({docket, ...each, timing: timingOf(each.clock, calendar, today)})),
    )
    .filter(({clock, timing}) => isOpen(timing.state) && (params.whose ?? clock.whose) === clock.whose)
    .sort((one, other) => order(one.timing.lastDay, other.timing.lastDay) || order(one.docket.id, other.docket.id))
  const items = open.slice(params.skip, params.skip + pageSize).map(({docket, clock, timing, way: link, place}) => ({
    ...shownClock(clock, timing, link && docket[link.by] === 1 ? link : null, wording),
    reference: docket.reference,
    about: t(place === null ? 'deadline.about' : 'deadline.aboutOne', {reference: docket.reference, place: place ?? 0}),
    href: clocksOnPage(docket.id),
  }))
  const days = [...Map.groupBy(items, ({lastDay}) => lastDay)].map(([day, clocks]) => ({
    day,
    label: dayText(day, wording),
    isToday: day === today,
    clocks,
  }))
  return {days, total: open.length, overdue: open.filter(({timing}) => timing.state === 'overdue').length}
}

const order = (one: string, other: string) => (one < other ? -1 : one > other ? 1 : 0)
