import {type Ability, cached, cachedQuery, entity, type Reader, withEvents} from '#core'
import {selectUnretiredAuditorIds} from '#modules/audit'
import {isAfterLastServiceDay, loadLastServiceDayLookup} from '#modules/personnel'
import type {Day} from '#thai'
import {improvementPath, improvementSubject} from './improvement.ts'
import type {ImprovementActionTable, ImprovementFollowUpTable} from './tables.ts'

const eventOptions = {subject: improvementSubject, event: 'quality.improvement'} as const

export const improvements = entity('improvementAction', {
  ...eventOptions,
  name: 'remedy',
  page: {label: 'improvement.one', messages: 'improvement', href: improvementPath, confidential: true},
  // The status and dates are left out of the audit trail here. The event for each follow-up already records its date,
  // and that event's type implies the new status.
  unlogged: ['ownerId', 'state', 'doneOn', 'closedOn', 'assessmentId', 'sameAsId'],
})

export const improvementFollowUps = withEvents('improvementFollowUp', {
  ...eventOptions,
  of: 'actionId',
  own: ['recordedAt', 'recordedByName'],
  as: {onDay: 'day'},
  unlogged: ['kind'],
})

/** Lists the improvements in these states that the user may read, by due date. Those without a due date come first. */
export const listVisibleImprovements = (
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

/**
 * Lists an assessment's recommendations. Older Mukda versions carried a recommendation into a later plan by copying its
 * row; the superseded originals are omitted.
 */
export const listAssessmentImprovements = (db: Reader, assessmentId: string): Promise<ImprovementActionTable[]> =>
  db
    .selectFrom('improvementAction')
    .selectAll()
    .where('assessmentId', '=', assessmentId)
    .where((eb) => eb('state', '<>', 'carried').or('sameAsId', 'is not', null))
    .orderBy('id')
    .execute()

/** Improvements of a unit that are neither closed nor carried into a later plan. */
export const listActiveImprovements = (db: Reader, unitId: string): Promise<ImprovementActionTable[]> =>
  db
    .selectFrom('improvementAction')
    .selectAll()
    .where('unitId', '=', unitId)
    .where('state', 'in', ['open', 'done'])
    .orderBy('id')
    .execute()

/** Lists the open improvements of all units that have a due date, without checking permissions. */
export const listDatedOpenImprovements = cached((db: Reader) =>
  db
    .selectFrom('improvementAction')
    .select(['id', 'unitId', 'remedy', 'ownerId', 'dueOn'])
    .where('state', '=', 'open')
    .where('dueOn', 'is not', null)
    .$narrowType<{dueOn: Day}>()
    .orderBy('dueOn')
    .orderBy('id')
    .execute(),
)

const unplannedActions = cachedQuery((db: Reader, {unitIds, today}: {unitIds: readonly string[]; today: Day}) =>
  db
    .selectFrom('improvementAction')
    .select(['id', 'remedy', 'assessmentId'])
    .where('unitId', 'in', unitIds)
    .where('state', '=', 'open')
    .orderBy('id')
    .where((eb) =>
      eb.or([
        eb('ownerId', 'is', null),
        eb('dueOn', 'is', null),
        eb('ownerId', 'not in', selectUnretiredAuditorIds(db, today)),
      ]),
    ),
)

/** Lists these audit units' improvement actions that have no due date, no owner, or an owner who has left. */
export const listUnplannedImprovements = async (db: Reader, unitIds: readonly string[], today: Day) =>
  unitIds.length === 0 ? [] : unplannedActions(db, {unitIds, today})

/**
 * Returns the ID of an improvement and the IDs of its predecessors, from which it was carried over from earlier plans.
 */
export async function listImprovementLineageIds(db: Reader, row: ImprovementActionTable): Promise<string[]> {
  const ids = [row.id]
  for (let id = row.carriedFromId; id !== null;) {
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

/** Lists the follow-ups of several improvements, the latest date first. */
export const readFollowUps = async (db: Reader, actionIds: readonly string[]): Promise<ImprovementFollowUpTable[]> =>
  actionIds.length === 0
    ? []
    : db
        .selectFrom('improvementFollowUp')
        .selectAll()
        .where('actionId', 'in', actionIds)
        .orderBy('onDay', 'desc')
        .orderBy('id', 'desc')
        .execute()

export const listImprovementFollowUps = (db: Reader, actionId: string) => readFollowUps(db, [actionId])

/** Lists the improvements that a person has declared to be the same as this one. */
export const readDuplicateImprovements = (db: Reader, id: string) =>
  db.selectFrom('improvementAction').selectAll().where('sameAsId', '=', id).orderBy('id').execute()

/** Lists an audit unit's improvement actions that are marked as duplicates of another improvement action. */
export const listUnitDuplicateImprovements = (db: Reader, unitId: string) =>
  db
    .selectFrom('improvementAction')
    .select(['id', 'assessmentId', 'sameAsId'])
    .where('unitId', '=', unitId)
    .where('sameAsId', 'is not', null)
    .execute()

/**
 * Lists an audit unit's improvement actions that were still open at the end of `day`. This uses the dates on which
 * events happened, not the dates on which they were entered.
 */
export function readImprovementsOpenOn(db: Reader, unitId: string, day: Day) {
  const linkedLater = db
    .selectFrom('improvementFollowUp')
    .select('actionId')
    .where('kind', 'in', ['same', 'carried'])
    .where('onDay', '>', day)
  return db
    .selectFrom('improvementAction as item')
    .innerJoin('qualityAssessment as origin', 'origin.id', 'item.assessmentId')
    .selectAll('item')
    .select(['origin.kind', 'origin.fiscalYear'])
    .where('item.unitId', '=', unitId)
    .where('origin.completedOn', '<=', day)
    .where((eb) =>
      eb.or([
        eb('item.state', 'in', ['open', 'done']),
        eb('item.closedOn', '>', day),
        eb('item.sameAsId', 'is not', null).and('item.id', 'in', linkedLater),
      ]),
    )
    .orderBy('origin.completedOn')
    .orderBy('item.id')
    .execute()
}

/** Lists the improvements from earlier assessments that were still open on a date. */
export const readEarlierImprovements = async (
  db: Reader,
  assessment: {id: string; unitId: string; fiscalYear: number},
  day: Day,
) =>
  (await readImprovementsOpenOn(db, assessment.unitId, day)).filter(
    ({assessmentId, fiscalYear}) => assessmentId !== assessment.id && fiscalYear <= assessment.fiscalYear,
  )

export const listOwnersOpenImprovements = (db: Reader, ownerId: string) =>
  db.selectFrom('improvementAction').selectAll().where('ownerId', '=', ownerId).where('state', '=', 'open').execute()

type Owned = Pick<ImprovementActionTable, 'unitId' | 'state' | 'ownerId' | 'ownerName' | 'dueOn'>

/**
 * Returns the rows with the owner cleared from each open improvement whose owner has left the unit by `day` or by the
 * due date.
 */
export async function clearDepartedOwners<R extends Owned>(
  db: Reader,
  rows: readonly R[],
  day: Day | null,
): Promise<R[]> {
  const lastDayOf = await loadLastServiceDayLookup(
    db,
    rows.map(({ownerId}) => ownerId),
  )
  return rows.map((row) => {
    const isGone = [day, row.dueOn].some((on) => on && isAfterLastServiceDay(lastDayOf(row.ownerId, row.unitId), on))
    return row.state === 'open' && isGone ? {...row, ownerId: null, ownerName: null} : row
  })
}

/** Loads the dates of improvements and of their follow-ups. */
export async function loadImprovementDates(db: Reader, ids: string[]) {
  const rows = await db
    .selectFrom('improvementAction')
    .select(['id', 'plannedOn', 'doneOn', 'closedOn'])
    .where('id', 'in', ids)
    .execute()
  const steps = await db
    .selectFrom('improvementFollowUp')
    .select(['id', 'actionId', 'onDay'])
    .where('actionId', 'in', ids)
    .execute()
  const byAction = Map.groupBy(steps, ({actionId}) => actionId)
  return rows.map((row) => ({...row, followUps: byAction.get(row.id) ?? []}))
}
