// Year selection and date ranges, shared by the forms and pages of personnel development.
import {type Action, can, type Deps, type Translate} from '#core'
import {notFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {type Day, fiscalYearOf, formatDay, type Lang} from '#thai'
import {type Ctx, queryOf} from '#web'
import {problemAt} from '#web/fields'
import {yearPath, yearSubject} from './year/year.ts'

type Period = {startsOn: Day; endsOn: Day}

export const backwards = ({startsOn, endsOn}: Partial<Period>) =>
  startsOn && endsOn && endsOn < startsOn ? [problemAt('endsOn', 'development.problem.backwards')] : []

/**
 * Returns the province and the fiscal year in the URL, defaulting to the current year, and checks the permission for
 * `action`.
 * @throws Refusal not-found
 */
export async function requestedYear(ctx: Ctx, {db, clock}: Deps, action: Action<'DevelopmentYear'> = 'read') {
  const unitId = await provinceUnit(db)
  const {year = String(fiscalYearOf(clock.today()))} = queryOf(ctx)
  if (!unitId || !/^2[56]\d\d$/.test(year) || !can(ctx.state.caller.ability, action, yearSubject, {unitId}))
    throw notFound()
  return {unitId, fiscalYear: Number(year)}
}

export const yearCrumbs = (year: number, t: Translate) => [
  {label: t('development.title', {year}), href: yearPath(year)},
]

export const yearTabs = (shown: number, page: string) =>
  [shown - 1, shown, shown + 1].map((year) => ({
    label: String(year),
    href: yearPath(year, page),
    current: year === shown,
  }))

export const periodOf = ({startsOn, endsOn}: Period, lang: Lang): string =>
  [...new Set([startsOn, endsOn])].map((day) => formatDay(day, lang, 'short')).join(' – ')
