import type {Deps} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import {type ExpectedReports, fiscalYear, tally} from './expected.ts'
import {readServiceHistories} from './service-history.ts'

const account = 'governor'

async function readEntries(db: Deps['db'], kind: string) {
  const people = await readServiceHistories(db)
  const rows = await db.selectFrom('officialEntry').selectAll().where('kind', '=', kind).execute()
  return rows
    .filter(({supersededAt, removed}) => supersededAt === null && !removed)
    .map(({officialId, validFrom, details}) => ({
      on: validFrom ?? '',
      agency: people.get(officialId)?.agencyOn(validFrom ?? '') ?? null,
      ...readJson<{course?: string; hours?: number | null; decoration?: string}>(details),
    }))
}

const readTraining = async (db: Deps['db'], today: Day, years: number) =>
  (await readEntries(db, 'training')).filter(
    ({on}) => fiscalYear(on) <= fiscalYear(today) && fiscalYear(on) > fiscalYear(today) - years,
  )

const calendarYear = (day: Day) => Number(day.slice(0, 4)) + 543

export const expectedReports: ExpectedReports = {
  'development.reports.byAgency': {
    account,
    calculate: async (db, today) => tally(await readTraining(db, today, 3), ({agency, on}) => [agency, fiscalYear(on)]),
  },
  'development.reports.hours': {
    account,
    calculate: async (db, today) =>
      tally(
        await readTraining(db, today, 1),
        ({agency}) => [agency],
        ({hours}) => hours ?? null,
      ),
  },
  'development.reports.byCourse': {
    account,
    calculate: async (db, today) =>
      tally(await readTraining(db, today, 3), ({course, on}) => [course ?? null, fiscalYear(on)]),
  },
  'course.reports.cost': {
    account,
    calculate: async (db) =>
      tally(
        await db.selectFrom('course').selectAll().where('state', '=', 'held').execute(),
        (course) => [course.fiscalYear],
        ({cost}) => cost,
      ),
  },
  'decoration.reports.byClass': {
    account,
    calculate: async (db) => tally(await readEntries(db, 'decoration'), ({decoration}) => [decoration ?? null]),
  },
  'decoration.reports.byYear': {
    account,
    calculate: async (db, today) =>
      tally(
        (await readEntries(db, 'decoration')).filter(({on}) => calendarYear(on) > calendarYear(today) - 5),
        ({decoration, on}) => [decoration ?? null, calendarYear(on)],
      ),
  },
}
