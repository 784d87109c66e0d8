// Handles the button that finds the first days on which a whole team is free. The button submits the scheduling form as
// a query, and the form is shown again with those dates.

import type {Deps} from '#core'
import {holidayCalendar} from '#services/settings'
import {addYears} from '#thai'
import {type Ctx, callout, queryOf, readerOf} from '#web'
import {optionalThaiDate, optionalWholeNumber} from '#web/fields'
import {daysGone} from '../../fieldwork/team/departure.store.ts'
import {firstFreeTogether} from './free-days.ts'
import type {Placeable} from './placeable.ts'
import {formatSpan} from './schedule.page.ts'
import {leavesOf} from './schedule.store.ts'
import {slotsOfYear} from './slot.store.ts'
import {mostPersonDays} from './slot.ts'
import {worksOfYear} from './work.store.ts'
import {monthAround} from './working-time.ts'

type Choices = {unitId: string; placeables: readonly Placeable[]; auditors: readonly {id: string}[]}

/**
 * Returns the initial values of the team scheduling form and, if requested, the result of the search for free days.
 * Empty fields default to the plan's values.
 */
export async function teamValues(ctx: Ctx, deps: Deps, {unitId, placeables, auditors}: Choices) {
  const {db} = deps
  const {ability, today, lang, t} = readerOf(ctx, deps)
  const query = queryOf(ctx)
  const work = placeables.find(({value}) =>
    [query.what, `engagement.${query.engagement}`, `item.${query.item}`].includes(value),
  )
  const works = work ? await worksOfYear(db, ability, unitId, work.year, today) : []
  const named = [ctx.query.officialId ?? works.find(({what}) => what === work?.value)?.team ?? []].flat()
  const team = auditors.map(({id}) => id).filter((id) => auditors.length === 1 || named.includes(id))
  const values = {
    what: work?.value,
    officialId: team,
    personDays: query.personDays || work?.personDays,
    fromDay: query.fromDay || work?.fromDay,
    toDay: query.toDay || work?.toDay,
  }
  if (!query.find) return {values, found: null}

  const notice = (tone: string, text: string) => callout(tone, null, text)
  const {data: personDays} = optionalWholeNumber(1, mostPersonDays).safeParse(String(values.personDays ?? ''))
  const {data: earliest, success} = optionalThaiDate().safeParse(values.fromDay ?? '')
  if (!personDays || !success || team.length === 0)
    return {values, found: notice('attention', t('schedule.free.incomplete'))}
  const fromDay = earliest && earliest > today ? earliest : today
  const toDay = monthAround(addYears(fromDay, 1)).toDay
  const months = {fromDay: monthAround(fromDay).fromDay, toDay}
  const diary = {
    slots: await slotsOfYear(db, ability, unitId, months),
    leaves: [...(await leavesOf(db, team, months)), ...(await daysGone(db, unitId, team, months))],
    calendar: await holidayCalendar(db),
  }
  const days = Math.ceil(personDays / team.length)
  const span = firstFreeTogether(diary, team, days, {fromDay, toDay})
  if (!span) return {values, found: notice('attention', t('schedule.free.none', {days, from: fromDay}))}
  return {
    values: {...values, ...span},
    found: notice('good', t('schedule.free.found', {days, when: formatSpan(span, lang)})),
  }
}
