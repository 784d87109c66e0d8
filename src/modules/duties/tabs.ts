// The tabs and year links of the pages that cover all duties.

import {type Ability, canSome, type Translate} from '#core'
import {type Day, fiscalYearOf} from '#thai'
import {type Ctx, parseQueryParams} from '#web'
import {readYearFilter} from '#web/fields'
import {dutiesPath, dutySubject} from './duty.ts'

export const dutyItemsPath = `${dutiesPath}/items`
export const lateDutyItemsPath = `${dutiesPath}/late`
export const dutyCalendarPath = `${dutiesPath}/calendar`

const tabLabelsByPath = {
  [dutiesPath]: 'duty.many',
  [lateDutyItemsPath]: 'duty.late',
  [dutyCalendarPath]: 'duty.calendar',
  [dutyItemsPath]: 'duty.allItems',
}

export const dutyTabs = (ability: Ability, current: string, t: Translate) =>
  canSome(ability, 'read', dutySubject)
    ? Object.entries(tabLabelsByPath).map(([href, label]) => ({label: t(label), href, current: href === current}))
    : null

export function readFiscalYearParam(ctx: Ctx, today: Day): number {
  return readYearFilter(parseQueryParams(ctx)) ?? fiscalYearOf(today)
}

export const adjacentYearLinks = (path: string, year: number) =>
  [year - 1, year + 1].map((each) => ({year: each, href: `${path}?year=${each}`}))
