import {type ExpressionBuilder, sql} from 'kysely'
import {type Ability, cachedQuery, type Database, type Reader, type SqlCondition, visible} from '#core'
import {createObjectCache} from '#lib'
import type {Day} from '#thai'
import {type DocketAction, docketAccessCondition} from '../docket/access.store.ts'
import {docketSubject} from '../docket/docket.ts'
import type {DocketAssignmentTable} from '../docket/tables.ts'

/** Besides open dockets, those that were closed on or after `since` are active, and so are those in `owingIds`. */
export type ActiveDocketScope = {since: Day; owingIds: string[]}

const isActive =
  ({since, owingIds}: ActiveDocketScope) =>
  (where: ExpressionBuilder<Database, 'docket'>) =>
    where('docket.closedOn', 'is', null).or('docket.closedOn', '>=', since).or('docket.id', 'in', owingIds)

/**
 * Lists all active dockets. `changes` is a counter for invalidating cached deadlines. It
 * increases when the docket gets a new event or the office changes a rule parameter.
 */
export const countDocketChanges = cachedQuery((db: Reader, scope: ActiveDocketScope) =>
  db
    .selectFrom('docket')
    .select('docket.id')
    .select(
      sql<number | string>`(select count(*) from event where subject = ${docketSubject} and subject_id = docket.id)
        + (select count(*) from office_parameter)`.as('changes'),
    )
    .where('docket.destroyedOn', 'is', null)
    .where(isActive(scope)),
)

const activeDocketsQuery = cachedQuery(
  (db: Reader, {since, owingIds, ...rows}: Record<DocketAction | 'duties', SqlCondition> & ActiveDocketScope) => {
    const can = (action: DocketAction) => sql<number>`case when ${rows[action]} then 1 else 0 end`
    const has = (duty: DocketAssignmentTable['duty']) =>
      sql<number>`case when docket.id in (select docket_id from docket_duty
      where duty = ${duty} and ${rows.duties}) then 1 else 0 end`
    return db
      .selectFrom('docket')
      .where(rows.read)
      .select(['docket.id', 'docket.reference', 'docket.state', 'docket.closedOn'])
      .select([can('assign').as('assign'), can('edit').as('edit'), can('inquire').as('inquire')])
      .select([has('officer').as('officer'), has('investigator').as('investigator')])
      .where(isActive({since, owingIds}))
  },
)

/** Several sources of tasks need the same conditions, which are slow to build. */
const cachedConditions = createObjectCache<Ability, Record<DocketAction | 'duties', SqlCondition>>(1)

/** Lists the active dockets that the user may read, with the user's permissions and assignments in each. */
export const listActiveDockets = (db: Reader, ability: Ability, scope: ActiveDocketScope) =>
  activeDocketsQuery(db, {
    ...cachedConditions(ability, '', () => ({
      read: docketAccessCondition(ability, 'read'),
      assign: docketAccessCondition(ability, 'assign'),
      edit: docketAccessCondition(ability, 'edit'),
      inquire: docketAccessCondition(ability, 'inquire'),
      duties: visible(ability, 'read', 'DocketDuty', 'docketDuty'),
    })),
    ...scope,
  })

export type ActiveDocket = Awaited<ReturnType<typeof listActiveDockets>>[number]

export const docketsById = (db: Reader, ids: string[]) =>
  db.selectFrom('docket').selectAll().where('id', 'in', ids).execute()

export const listDocketIdsOfAccused = cachedQuery((db: Reader, {ids}: {ids: string[]}) =>
  db.selectFrom('accused').select('docketId').where('id', 'in', ids).orderBy('id'),
)
