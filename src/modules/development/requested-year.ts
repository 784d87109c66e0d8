// Year selection and date ranges, shared by the forms and pages of personnel development.
import {type Action, can, type Deps, type Translate} from '#core'
import {notFound} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {type Day, fiscalYearOf, formatDay, type Lang} from '#thai'
import {type Ctx, parseQueryParams} from '#web'
import {buildFieldError} from '#web/fields'
import {developmentYearPath, developmentYearSubject} from './year/year.ts'

type Period = {startsOn: Day; endsOn: Day}

export const validateStartBeforeEnd = ({startsOn, endsOn}: Partial<Period>) =>
  startsOn && endsOn && endsOn < startsOn ? [buildFieldError('endsOn', 'development.problem.backwards')] : []

/**
 * Returns the province and the fiscal year in the URL, defaulting to the current year, and checks the permission for
 * `action`.
 * @throws Refusal not-found
 */
export async function requireDevelopmentYear(ctx: Ctx, {db, clock}: Deps, action: Action<'DevelopmentYear'> = 'read') {
  const unitId = await findRootUnitId(db)
  const {year = String(fiscalYearOf(clock.today()))} = parseQueryParams(ctx)
  if (!unitId || !/^2[56]\d\d$/.test(year) || !can(ctx.state.caller.ability, action, developmentYearSubject, {unitId}))
    throw notFound()
  return {unitId, fiscalYear: Number(year)}
}

export const developmentYearCrumbs = (year: number, t: Translate) => [
  {label: t('development.title', {year}), href: developmentYearPath(year)},
]

export const developmentYearTabs = (shown: number, page: string) =>
  [shown - 1, shown, shown + 1].map((year) => ({
    label: String(year),
    href: developmentYearPath(year, page),
    current: year === shown,
  }))

export const formatTrainingPeriod = ({startsOn, endsOn}: Period, lang: Lang): string =>
  [...new Set([startsOn, endsOn])].map((day) => formatDay(day, lang, 'short')).join(' – ')
