// The tabs and year links of the pages that cover all duties.
import {type Ability, canSome, type Translate} from '#core'
import {type Day, fiscalYearOf} from '#thai'
import {type Ctx, queryOf} from '#web'
import {dutiesPath, dutySubject} from './duty.ts'

export const latePath = `${dutiesPath}/late`
export const calendarPath = `${dutiesPath}/calendar`

const places = {[dutiesPath]: 'duty.many', [latePath]: 'duty.late', [calendarPath]: 'duty.calendar'}

export const dutyTabs = (ability: Ability, current: string, t: Translate) =>
  canSome(ability, 'read', dutySubject)
    ? Object.entries(places).map(([href, label]) => ({label: t(label), href, current: href === current}))
    : null

export function requestedYear(ctx: Ctx, today: Day): number {
  const {year = ''} = queryOf(ctx)
  return /^2[56]\d\d$/.test(year) ? Number(year) : fiscalYearOf(today)
}

export const yearsBeside = (path: string, year: number) =>
  [year - 1, year + 1].map((each) => ({year: each, href: `${path}?year=${each}`}))
