// Formats deadlines (clocks) for a docket's page and for the list of all dockets' deadlines by date.

import type {Deps, Translate} from '#core'
import {isLegalBasisUnconfirmed} from '#core/rules'
import {createParameterSourceLookup} from '#modules/compliance'
import {holidayCalendar} from '#services/settings'
import {addDays, type Day, daysBetween, formatDay, type Lang, weekdayOf} from '#thai'
import type {DocketSection} from '../docket/section.ts'
import {type DisciplineParameterName, disciplineParameters, loadDisciplineLaw} from '../law.ts'
import {
  calculateDeadlineTiming,
  type DeadlineDueDateAndStatus,
  type DeadlineOwner,
  type DocketDeadline,
  type DocketDeadlineState,
  isDeadlineOpen,
  isTimeLimitParameterInYears,
} from './clock.ts'
import {listDocketDeadlines} from './clocks.ts'
import {
  type DeadlineStepLink,
  type DocketWithDeadlines,
  docketDeadlinesAnchor,
  findStepThatMeetsDeadline,
} from './unmet-deadlines.ts'

export async function loadDeadlineDisplayContext(deps: Deps, lang: Lang, t: Translate) {
  const [calendar, sourceOf] = await Promise.all([holidayCalendar(deps.db), createParameterSourceLookup(deps)])
  return {calendar, sourceOf, today: deps.clock.today(), lang, t}
}

type DisplayContext = Awaited<ReturnType<typeof loadDeadlineDisplayContext>>

const dayText = (day: Day, {lang, t}: DisplayContext) =>
  t('home.date', {weekday: t(`setting.weekday.${weekdayOf(day)}`), day: formatDay(day, lang, 'long')})

const tones: Record<DocketDeadlineState, string> = {
  running: 'info',
  overdue: 'danger',
  met: 'good',
  late: 'attention',
  lapsed: 'neutral',
}
const soonDays = 7

function deadlineBadge(
  {metOn}: DocketDeadline,
  {state, lastDay}: DeadlineDueDateAndStatus,
  {today, t}: DisplayContext,
) {
  const days = Math.abs(daysBetween(metOn ?? today, lastDay))
  const text = state === 'running' && days === 0 ? 'today' : state
  const tone = state === 'running' && days <= soonDays ? 'attention' : tones[state]
  return {tone, label: t(`deadline.state.${text}`, {days, day: metOn ?? lastDay})}
}

function holidayText(
  {dueOn}: DocketDeadline,
  {holiday, state}: DeadlineDueDateAndStatus,
  {calendar, lang, t}: DisplayContext,
): string | null {
  const name = (lang === 'th' && calendar.holiday(dueOn)) || t('deadline.holiday.any')
  const text = holiday === 'stays' && state !== 'running' ? 'stayed' : holiday
  return text && t(`deadline.holiday.${text}`, {day: dueOn, name})
}

function describeSource(number: DisciplineParameterName, count: number, {sourceOf, t}: DisplayContext) {
  const {certainty, isSetting, isOfRule, href} = sourceOf(disciplineParameters[number])
  const isOwn = !isOfRule(count) || (isSetting && (certainty === 'practice' || !isLegalBasisUnconfirmed(certainty)))
  return {href, words: t(isOwn ? 'deadline.ownNumber' : `rules.certainty.${certainty}`)}
}

function buildDeadlineModel(
  clock: DocketDeadline,
  timing: DeadlineDueDateAndStatus,
  link: DeadlineStepLink | null,
  display: DisplayContext,
) {
  const {name, whose, from, number, count, addedDays, metOn} = clock
  const {lastDay, holiday, state} = timing
  const {t} = display
  const counted = t(`deadline.${isTimeLimitParameterInYears(number) ? 'years' : 'days'}`, {
    count,
    what: t(`deadline.${name}.from`),
    from,
  })
  return {
    name,
    label: t(`deadline.${name}.name`),
    whose,
    owner: t(`deadline.whose.${name === 'fileGrievance' ? 'grievant' : whose}`),
    from,
    lastDay,
    lastDayWords: dayText(lastDay, display),
    missedFrom: addDays(lastDay, 1),
    metOn,
    state,
    badge: deadlineBadge(clock, timing, display),
    holiday,
    holidayWords: holidayText(clock, timing, display),
    counted: addedDays > 0 ? `${counted} ${t('deadline.added', {addedDays})}` : counted,
    source: number && describeSource(number, count, display),
    missed: state === 'met' ? null : t(`deadline.${name}.missed`, {day: addDays(lastDay, 1)}),
    way: link && isDeadlineOpen(state) ? {label: t(`docket.step.${link.kind}`), href: link.href} : null,
  }
}

export const docketDeadlineSection: DocketSection = async ({deps, opened, lang, t}) => {
  const [law, display] = await Promise.all([
    loadDisciplineLaw({deps, db: deps.db}),
    loadDeadlineDisplayContext(deps, lang, t),
  ])
  const {calendar, today} = display
  const clocks = listDocketDeadlines(opened, law, today).map((clock) => {
    const link = clock.metOn === null ? findStepThatMeetsDeadline(opened, clock, today) : null
    const who = opened.accused.length > 1 ? opened.accused.find(({id}) => id === clock.accusedId) : undefined
    const shown = buildDeadlineModel(
      clock,
      calculateDeadlineTiming(clock, calendar, today),
      link && opened.allowed[link.by] ? link : null,
      display,
    )
    return {...shown, accusedId: clock.accusedId, about: who?.name ?? null, href: null}
  })
  if (clocks.length === 0) return null
  const open = clocks.filter(({state}) => isDeadlineOpen(state))
  const past = clocks.filter(({state}) => !isDeadlineOpen(state))
  return {view: 'integrity/clock/_section', model: {open, past, pastCount: past.length}}
}

export const deadlinePageSize = 100

/** Builds one page of open deadlines, grouped by due date. The page may be printed, so it contains no names. */
export function groupDeadlinesByDate(
  watched: DocketWithDeadlines[],
  params: {whose: DeadlineOwner | null; skip: number},
  display: DisplayContext,
) {
  const {calendar, today, t} = display
  const open = watched
    .flatMap(({docket, clocks}) =>
      clocks.map((each) => ({docket, ...each, timing: calculateDeadlineTiming(each.clock, calendar, today)})),
    )
    .filter(({clock, timing}) => isDeadlineOpen(timing.state) && (params.whose ?? clock.whose) === clock.whose)
    .sort(
      (one, other) =>
        compareStrings(one.timing.lastDay, other.timing.lastDay) || compareStrings(one.docket.id, other.docket.id),
    )
  const items = open
    .slice(params.skip, params.skip + deadlinePageSize)
    .map(({docket, clock, timing, way: link, place}) => ({
      ...buildDeadlineModel(clock, timing, link && docket[link.by] === 1 ? link : null, display),
      reference: docket.reference,
      about: t(place === null ? 'deadline.about' : 'deadline.aboutOne', {
        reference: docket.reference,
        place: place ?? 0,
      }),
      href: docketDeadlinesAnchor(docket.id),
    }))
  const days = [...Map.groupBy(items, ({lastDay}) => lastDay)].map(([day, clocks]) => ({
    day,
    label: dayText(day, display),
    isToday: day === today,
    clocks,
  }))
  return {days, total: open.length, overdue: open.filter(({timing}) => timing.state === 'overdue').length}
}

const compareStrings = (one: string, other: string) => (one < other ? -1 : one > other ? 1 : 0)
