// A year's anti-corruption measures, and the integrity measures that respond to the previous year's ITA result.
import {
  type Ability,
  type Caller,
  cachedQuery,
  canSome,
  type Deps,
  entity,
  namesFrom,
  type Reader,
  type SqlCondition,
  translator,
  visible,
} from '#core'
import type {Task} from '#services/tasks'
import {addDays, type Day, formatBaht} from '#thai'
import {insiders} from '../../duty.store.ts'
import {keepersOf} from '../../duty.ts'

declare module '#core' {
  interface Permissions {
    IntegrityMeasure: 'read' | 'edit'
    ItaResult: 'read' | 'edit'
  }
}

export const plans = ['anti-corruption', 'integrity'] as const
export type Plan = (typeof plans)[number]
export const resultParts = ['iit', 'eit', 'oit', 'total'] as const

declare module '#core' {
  interface Database {
    integrityMeasure: Measure
    itaResult: Result
  }
}

type OfYear = {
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
export type Measure = OfYear & {
  plan: Plan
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
export type Result = OfYear & Record<(typeof resultParts)[number], number> & {analysis: string | null}

export const measureSubject = 'IntegrityMeasure'
export const resultSubject = 'ItaResult'

export const measuresPath = '/duties/measures'
export const measuresOfYear = (year: number): string => `${measuresPath}?year=${year}`
export const measurePath = (id: string): string => `${measuresPath}/${id}`
export const resultPath = (year: number): string => `${measuresPath}/result?year=${year}`

export const points = (hundredths: number): string => (hundredths / 100).toFixed(2)

export const measures = entity('integrityMeasure', {
  subject: measureSubject,
  event: 'duties.measure',
  name: 'title',
  say: {spent: formatBaht},
  page: {
    label: 'measure.one',
    messages: 'measure',
    href: measurePath,
    abilities({allow, provinces}) {
      for (const subject of [measureSubject, resultSubject] as const) {
        allow('read', subject, {unitId: {$in: provinces(...insiders)}})
        allow('edit', subject, {unitId: {$in: provinces(...keepersOf.openness)}})
      }
    },
  },
})

export const results = entity('itaResult', {
  subject: resultSubject,
  event: 'duties.result',
  name: namesFrom('itaResult', ({fiscalYear: year}) => translator('th')('measure.resultOf', {year})),
  say: {iit: points, eit: points, oit: points, total: points},
  page: {label: 'measure.result', messages: 'measure'},
})

export const measuresOf = (db: Reader, unitId: string, year: number) =>
  db
    .selectFrom('integrityMeasure')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('fiscalYear', '=', year)
    .orderBy('dueOn')
    .orderBy('id')
    .execute()

/** Measures of earlier years whose result was never written down. */
export const measuresOpenBefore = (db: Reader, ability: Ability, year: number) =>
  measures.all(db, ability).where('fiscalYear', '<', year).where('result', 'is', null).orderBy('id').execute()

export const resultOf = (db: Reader, unitId: string, year: number) =>
  db.selectFrom('itaResult').selectAll().where('unitId', '=', unitId).where('fiscalYear', '=', year).executeTakeFirst()

const daysAhead = 14

const withoutResult = cachedQuery((db: Reader, {rows, by}: {rows: SqlCondition; by: Day}) =>
  db.selectFrom('integrityMeasure').selectAll().where(rows).where('result', 'is', null).where('dueOn', '<=', by),
)

/** Lists a task for each measure that has no result and is overdue or due soon, for users who may record the result. */
export async function measureTasks({db, clock}: Deps, {ability}: Caller): Promise<Task[]> {
  if (!canSome(ability, 'edit', measureSubject)) return []
  const due = await withoutResult(db, {
    rows: visible(ability, 'read', measureSubject, 'integrityMeasure'),
    by: addDays(clock.today(), daysAhead),
  })
  return due.map(({id, title, dueOn}) => ({
    label: {key: 'measure.task'},
    about: {key: 'measure.about', values: {title}},
    href: measurePath(id),
    dueOn,
  }))
}
