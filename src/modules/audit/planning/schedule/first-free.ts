// Handles the button that finds the first days on which a whole audit team is free. The button sends the scheduling
// form's values in the query string, and the form is shown again with the free dates filled in.

import type {Ability, Deps} from '#core'
import {holidayCalendar} from '#services/settings'
import {addYears} from '#thai'
import {type Ctx, callout, getPageViewerContext, parseQueryParams} from '#web'
import {optionalThaiDate, optionalWholeNumber} from '#web/fields'
import {listPeriodsAfterDeparture} from '../../fieldwork/team/departure.store.ts'
import {listImpairments} from '../../fieldwork/team/impairment.store.ts'
import {findFirstSharedFreePeriod} from './free-days.ts'
import type {SchedulableOption} from './placeable.ts'
import {listAuditorAbsences} from './schedule.store.ts'
import {listUnitSlots} from './slot.store.ts'
import {maxSlotPersonDays} from './slot.ts'
import {listSchedulableWork} from './work.store.ts'
import {type DateSpan, formatDateSpan, monthContaining} from './working-time.ts'

type Choices = {unitId: string; placeables: readonly SchedulableOption[]; auditors: readonly {id: string}[]}

/**
 * Returns the initial values of the team scheduling form and, if requested, the result of the search for free days.
 * Empty fields default to the plan's values, without past days and without auditors who are barred from the audit.
 */
export async function loadTeamSlotFormValues(ctx: Ctx, deps: Deps, {unitId, placeables, auditors}: Choices) {
  const {db} = deps
  const {ability, today, lang, t} = getPageViewerContext(ctx, deps)
  const query = parseQueryParams(ctx)
  const work = placeables.find(({value}) =>
    [query.what, `engagement.${query.engagement}`, `item.${query.item}`].includes(value),
  )
  const works = work ? await listSchedulableWork(db, ability, unitId, work.year, today) : []
  const audit = works.find(({what}) => what === work?.value)
  const named = [ctx.query.officialId ?? audit?.team ?? []].flat()
  const offered = auditors.map(({id}) => id).filter((id) => auditors.length === 1 || named.includes(id))
  const startedOn = audit?.startedOn ?? work?.fromDay ?? null
  const impairments =
    audit && !ctx.query.officialId ? await listImpairments(db, {...audit, startedOn}, offered, today) : []
  const team = offered.filter((id) => !impairments.some(({officialId, bars}) => bars && officialId === id))
  const values = {
    what: work?.value,
    officialId: team,
    personDays: query.personDays || work?.personDays,
    fromDay: query.fromDay || work?.fromDay,
    toDay: query.toDay || work?.toDay,
  }
  if (!query.find) return {values, found: null}

  const notice = (tone: string, text: string) => callout(tone, null, text)
  const {data: personDays} = optionalWholeNumber(1, maxSlotPersonDays).safeParse(String(values.personDays ?? ''))
  const {data: earliest, success} = optionalThaiDate().safeParse(values.fromDay ?? '')
  if (!personDays || !success || team.length === 0)
    return {values, found: notice('attention', t('schedule.free.incomplete'))}
  const fromDay = earliest && earliest > today ? earliest : today
  const toDay = monthContaining(addYears(fromDay, 1)).toDay
  const days = Math.ceil(personDays / team.length)
  const span = await findTeamFreePeriod(deps, ability, {unitId, team, days}, {fromDay, toDay})
  if (!span) return {values, found: notice('attention', t('schedule.free.none', {days, from: fromDay}))}
  return {
    values: {...values, ...span},
    found: notice('good', t('schedule.free.found', {days, when: formatDateSpan(span, lang)})),
  }
}

/** Finds the first `days` consecutive working days of a period on which the whole team is free. */
export async function findTeamFreePeriod(
  {db, clock}: Deps,
  ability: Ability,
  {unitId, team, days}: {unitId: string; team: string[]; days: number},
  {fromDay, toDay}: DateSpan,
): Promise<DateSpan | null> {
  const months = {fromDay: monthContaining(fromDay).fromDay, toDay}
  const diary = {
    slots: await listUnitSlots(db, ability, unitId, months, clock.today()),
    leaves: [
      ...(await listAuditorAbsences(db, team, months)),
      ...(await listPeriodsAfterDeparture(db, unitId, team, months)),
    ],
    calendar: await holidayCalendar(db),
  }
  return findFirstSharedFreePeriod(diary, team, days, {fromDay, toDay})
}
