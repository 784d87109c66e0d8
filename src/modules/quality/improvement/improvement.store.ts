import {type Ability, cachedQuery, entity, type Reader, type Writer, withEvents} from '#core'
import {presentAuditorIds} from '#modules/audit'
import {isGoneOn, lastDays} from '#modules/personnel'
import type {Day} from '#thai'
import {improvementPath, improvementSubject} from './improvement.ts'
import type {ImprovementActionTable, ImprovementFollowUpTable} from './tables.ts'

const eventOptions = {subject: improvementSubject, event: 'quality.improvement'} as const

export const improvements = entity('improvementAction', {
  ...eventOptions,
  name: 'practice',
  page: {label: 'improvement.one', messages: 'improvement', href: improvementPath, confidential: true},
  // the follow-up that changes these has its day, and the type of its event says the state
  unlogged: ['ownerId', 'state', 'doneOn', 'closedOn'],
})

export const followUps = withEvents('improvementFollowUp', {
  ...eventOptions,
  of: 'actionId',
  own: ['recordedAt', 'recordedByName'],
  as: {onDay: 'day'},
  unlogged: ['kind'],
})

/** Improvements in these states, by the day they are due; those without a day come first. */
export const visibleActions = (
  db: Reader,
  ability: Ability,
  states: readonly ImprovementActionTable['state'][],
): Promise<ImprovementActionTable[]> =>
  improvements
    .all(db, ability)
    .where('state', 'in', [...states])
    .orderBy('dueOn')
    .orderBy('id')
    .execute()

export const actionsOfAssessment = (db: Reader, assessmentId: string): Promise<ImprovementActionTable[]> =>
  db.selectFrom('improvementAction').selectAll().where('assessmentId', '=', assessmentId).orderBy('id').execute()

/** Improvements of a unit that are neither closed nor carried into a later plan. */
export const standingActions = (db: Reader, unitId: string): Promise<ImprovementActionTable[]> =>
  db
    .selectFrom('improvementAction')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('state', 'in', ['open', 'done'])
    .orderBy('id')
    .execute()

const lateActions = cachedQuery((db: Reader, {unitIds, today}: {unitIds: readonly string[]; today: Day}) =>
  db
    .selectFrom('improvementAction')
    .select(({fn}) => [fn.countAll<number>().as('count'), fn.min('dueOn').as('dueOn')])
    .where('unitId', 'in', unitIds)
    .where('state', '=', 'open')
    .where('dueOn', '<', today),
)

/** How many improvements of these units are late on `today`, and the earliest of their days. */
export async function countLateActions(db: Reader, unitIds: readonly string[], today: Day) {
  const [late] = unitIds.length === 0 ? [] : await lateActions(db, {unitIds, today})
  return {count: Number(late?.count ?? 0), dueOn: late?.dueOn ?? null}
}

const unplannedActions = cachedQuery((db: Reader, {unitIds, today}: {unitIds: readonly string[]; today: Day}) =>
  db
    .selectFrom('improvementAction')
    .select(({fn}) => fn.countAll<number>().as('count'))
    .where('unitId', 'in', unitIds)
    .where('state', '=', 'open')
    .where((eb) =>
      eb.or([
        eb('ownerId', 'is', null),
        eb('dueOn', 'is', null),
        eb('ownerId', 'not in', presentAuditorIds(db, today)),
      ]),
    ),
)

/** How many improvements of these units have no day, or no owner who is still there. */
export const countUnplannedActions = async (db: Reader, unitIds: readonly string[], today: Day): Promise<number> =>
  unitIds.length === 0 ? 0 : Number((await unplannedActions(db, {unitIds, today}))[0]?.count)

/** The ids of an improvement and of the same one in earlier plans. */
export async function lineageOf(db: Reader, row: ImprovementActionTable): Promise<string[]> {
  const ids = [row.id]
  for (let id = row.carriedFromId; id !== null; ) {
    ids.push(id)
    const earlier = await db
      .selectFrom('improvementAction')
      .select('carriedFromId')
      .where('id', '=', id)
      .executeTakeFirst()
    id = earlier?.carriedFromId ?? null
  }
  return ids
}

/** Latest first. */
export const followUpsOf = (db: Reader, actionId: string): Promise<ImprovementFollowUpTable[]> =>
  db.selectFrom('improvementFollowUp').selectAll().where('actionId', '=', actionId).orderBy('id', 'desc').execute()

/** For an improvement on which nobody has worked; the event of the assessment says that its plan was made anew. */
export const deleteAction = (db: Writer, id: string) =>
  db.deleteFrom('improvementAction').where('id', '=', id).execute()

export const openActionsOf = (db: Reader, ownerId: string) =>
  db.selectFrom('improvementAction').selectAll().where('ownerId', '=', ownerId).where('state', '=', 'open').execute()

type Owned = Pick<ImprovementActionTable, 'unitId' | 'state' | 'ownerId' | 'ownerName' | 'dueOn'>

/** An open improvement has no owner if he is gone on `day`, or when it is due. */
export async function withoutLeavers<R extends Owned>(db: Reader, rows: readonly R[], day: Day | null): Promise<R[]> {
  const lastDayOf = await lastDays(
    db,
    rows.map(({ownerId}) => ownerId),
  )
  return rows.map((row) => {
    const isGone = [day, row.dueOn].some((on) => on && isGoneOn(lastDayOf(row.ownerId, row.unitId), on))
    return row.state === 'open' && isGone ? {...row, ownerId: null, ownerName: null} : row
  })
}
