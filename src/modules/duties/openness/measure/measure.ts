// A year's anti-corruption measures, and the integrity measures that respond to the previous year's ITA result.
import {type Ability, buildNameLookup, cached, can, entity, type Reader, translator} from '#core'
import type {DeadlineList} from '#services/tasks'
import {addDays, type Day, formatBaht} from '#thai'
import {provinceStaffRoles} from '../../duty.store.ts'
import {editorRolesByDutyKind} from '../../duty.ts'

declare module '#core' {
  interface Permissions {
    IntegrityMeasure: 'read' | 'edit'
    ItaResult: 'read' | 'edit'
  }
}

export const measurePlanTypes = ['anti-corruption', 'integrity'] as const
export type MeasurePlanType = (typeof measurePlanTypes)[number]
export const itaScoreParts = ['iit', 'eit', 'oit', 'total'] as const

declare module '#core' {
  interface Database {
    integrityMeasure: IntegrityMeasure
    itaResult: ItaResult
  }
}

type YearRowColumns = {
  id: string
  unitId: string
  fiscalYear: number
  recordedAt: string
  recordedByName: string
  version: number
}

/**
 * A measure in one of the two plans. Every field is published, so `owner` names a division instead of a person. Amounts
 * are in satang.
 */
export type IntegrityMeasure = YearRowColumns & {
  plan: MeasurePlanType
  title: string
  goal: string
  owner: string
  dueOn: Day
  budget: number
  result: string | null
  spent: number | null
  doneOn: Day | null
}

/** A year's announced ITA result, with scores in hundredths of a point. */
export type ItaResult = YearRowColumns & Record<(typeof itaScoreParts)[number], number> & {analysis: string | null}

export const integrityMeasureSubject = 'IntegrityMeasure'
export const itaResultSubject = 'ItaResult'

export const measuresPath = '/duties/measures'
export const yearMeasuresPath = (year: number): string => `${measuresPath}?year=${year}`
export const integrityMeasurePath = (id: string): string => `${measuresPath}/${id}`
export const itaResultsPath = `${measuresPath}/results`
export const itaResultPath = (year: number): string => `${measuresPath}/result?year=${year}`

export const formatItaScore = (hundredths: number): string => (hundredths / 100).toFixed(2)

export const integrityMeasureEntity = entity('integrityMeasure', {
  subject: integrityMeasureSubject,
  event: 'duties.measure',
  name: 'title',
  say: {spent: formatBaht},
  page: {
    label: 'measure.one',
    messages: 'measure',
    href: integrityMeasurePath,
    abilities({allow, provinces}) {
      for (const subject of [integrityMeasureSubject, itaResultSubject] as const) {
        allow('read', subject, {unitId: {$in: provinces(...provinceStaffRoles)}})
        allow('edit', subject, {unitId: {$in: provinces(...editorRolesByDutyKind.openness)}})
      }
    },
  },
})

export const itaResults = entity('itaResult', {
  subject: itaResultSubject,
  event: 'duties.result',
  name: buildNameLookup('itaResult', ({fiscalYear: year}) => translator('th')('measure.resultOf', {year})),
  say: {iit: formatItaScore, eit: formatItaScore, oit: formatItaScore, total: formatItaScore},
  page: {label: 'measure.result', messages: 'measure'},
})

export const listIntegrityMeasures = (db: Reader, unitId: string, year: number) =>
  db
    .selectFrom('integrityMeasure')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', year)
    .orderBy('dueOn')
    .orderBy('id')
    .execute()

/** Lists the measures in earlier years' integrity and anti-corruption plans for which no result has been recorded. */
export const listEarlierUnreportedMeasures = (db: Reader, ability: Ability, year: number) =>
  integrityMeasureEntity
    .all(db, ability)
    .where('fiscalYear', '<', year)
    .where('result', 'is', null)
    .orderBy('id')
    .execute()

export const findItaResult = (db: Reader, unitId: string, year: number) =>
  db.selectFrom('itaResult').selectAll().where('unitId', '=', unitId).where('fiscalYear', '=', year).executeTakeFirst()

const taskLeadDays = 14

const listUnreportedMeasures = cached((db) =>
  db.selectFrom('integrityMeasure').selectAll().where('result', 'is', null).orderBy('dueOn').orderBy('id').execute(),
)

/** The measures that have no result. Those who may record the result get a task shortly before the due date. */
export const integrityMeasureDeadlines: DeadlineList<IntegrityMeasure> = {
  list: ({db}) => listUnreportedMeasures(db),

  toTasks({clock}, {ability}, open) {
    const by = addDays(clock.today(), taskLeadDays)
    return open
      .filter((measure) => measure.dueOn <= by && can(ability, 'edit', integrityMeasureSubject, measure))
      .map(({id, title, dueOn}) => ({
        label: {key: 'measure.task'},
        about: {key: 'measure.about', values: {title}},
        href: integrityMeasurePath(id),
        dueOn,
      }))
  },

  summariseOverdue(_deps, {ability}, overdue) {
    const lines = overdue
      .filter((measure) => can(ability, 'read', integrityMeasureSubject, measure))
      .map(({id, title, dueOn}) => ({
        text: {key: 'measure.about', values: {title}},
        note: {key: 'monday.day', values: {day: dueOn}},
        href: integrityMeasurePath(id),
      }))
    return [{count: lines.length, list: 'openness.way.measures', href: measuresPath, lines}]
  },
}
