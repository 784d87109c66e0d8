// The ways between the pages that look at all duties.
import {type Ability, canSome} from '../platform/access/ability.ts'
import type {Ctx} from '../platform/http/context.ts'
import {queryOf} from '../platform/http/query.ts'
import type {Translate} from '../platform/messages/index.ts'
import type {Day} from '../platform/thai/day.ts'
import {fiscalYearOf} from '../platform/thai/fiscal-year.ts'
import {dutiesAddress, dutySubject} from './duty.ts'

export const lateAddress = `${dutiesAddress}/late`
export const calendarAddress = `${dutiesAddress}/calendar`

const places = {[dutiesAddress]: 'duty.many', [lateAddress]: 'duty.late', [calendarAddress]: 'duty.calendar'}

export const dutyTabs = (ability: Ability, current: string, t: Translate) =>
  canSome(ability, 'read', dutySubject)
    ? Object.entries(places).map(([href, label]) => ({label: t(label), href, current: href === current}))
    : null

export function askedYear(ctx: Ctx, today: Day): number {
  const {year = ''} = queryOf(ctx)
  return /^2[56]\d\d$/.test(year) ? Number(year) : fiscalYearOf(today)
}

export const yearsBeside = (address: string, year: number) =>
  [year - 1, year + 1].map((each) => ({year: each, href: `${address}?year=${each}`}))
