// The province's plan for the development of its people in one fiscal year.

import {buildNameLookup, entity, type Reader, translator} from '#core'
import {conflict} from '#lib'
import {findDutyYear, provinceStaffRoles} from '#modules/duties'
import {type Day, fiscalYearEnd} from '#thai'

declare module '#core' {
  interface Permissions {
    DevelopmentYear: 'read' | 'edit'
    Course: 'read' | 'edit'
  }
}

export type VersionedRowColumns = {id: string; recordedAt: string; recordedByName: string; version: number}

declare module '#core' {
  interface Database {
    /** A year's development aims and budget, in satang. The budget target is a percentage of `staffBudget`. */
    developmentYear: VersionedRowColumns & {
      unitId: string
      fiscalYear: number
      aims: string
      budget: number
      staffBudget: number | null
      approvedOn: string | null
    }
  }
}

export const developmentEditorRoles = ['hr-head', 'hr-officer'] as const
export const developmentYearSubject = 'DevelopmentYear'
export const developmentPath = '/duties/development'
export const trainingPath = `${developmentPath}/training`
export const developmentYearPath = (fiscalYear: number, page = ''): string =>
  `${developmentPath}${page}?year=${fiscalYear}`

/**
 * Returns the date as of which staff lists, names and settings are read for a fiscal year: today, or the year's last
 * day if the year has ended.
 */
export const getFiscalYearReferenceDate = (fiscalYear: number, today: Day): Day =>
  fiscalYearEnd(fiscalYear) < today ? fiscalYearEnd(fiscalYear) : today

export const developmentYears = entity('developmentYear', {
  subject: developmentYearSubject,
  event: 'development.year',
  name: buildNameLookup('developmentYear', ({fiscalYear: year}) => translator('th')('development.title', {year})),
  page: {
    label: 'development.one',
    messages: 'development',
    abilities({allow, provinces, actor}) {
      for (const subject of [developmentYearSubject, 'Course'] as const) {
        if (actor.officialId !== null) allow('read', subject)
        allow('read', subject, {unitId: {$in: provinces(...provinceStaffRoles)}})
        allow('edit', subject, {unitId: {$in: provinces(...developmentEditorRoles)}})
      }
    },
  },
})

export const isDevelopmentYearClosed = async (db: Reader, unitId: string, fiscalYear: number): Promise<boolean> =>
  Boolean((await findDutyYear(db, unitId, 'development', fiscalYear))?.closedOn)

/**
 * Asserts that the unit has not yet closed its staff development work for this fiscal year.
 * @throws Refusal conflict
 */
export async function assertDevelopmentYearOpen(
  db: Reader,
  {unitId, fiscalYear}: {unitId: string; fiscalYear: number},
) {
  if (await isDevelopmentYearClosed(db, unitId, fiscalYear)) throw conflict('development.problem.closed')
}
