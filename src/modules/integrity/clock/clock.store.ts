import {sql} from 'kysely'
import {type Ability, cachedQuery, type Reader, type SqlCondition, visible} from '#core'
import type {Day} from '#thai'
import {type Action, may} from '../docket/access.store.ts'
import {docketSubject} from '../docket/docket.ts'
import type {DutyTable} from '../docket/tables.ts'

const underWay = cachedQuery((db: Reader, {since, ...rows}: Record<Action | 'duties', SqlCondition> & {since: Day}) => {
  const can = (action: Action) => sql<number>`case when ${rows[action]} then 1 else 0 end`
  const has = (duty: DutyTable['duty']) =>
    sql<number>`case when docket.id in (select docket_id from docket_duty
      where duty = ${duty} and ${rows.duties}) then 1 else 0 end`
  return db
    .selectFrom('docket')
    .where(rows.read)
    .select(['docket.id', 'docket.reference', 'docket.state', 'docket.closedOn'])
    .select([can('assign').as('assign'), can('edit').as('edit'), can('inquire').as('inquire')])
    .select([has('officer').as('officer'), has('investigator').as('investigator')])
    .select(
      sql<number | string>`(select count(*) from event where subject = ${docketSubject} and subject_id = docket.id)
        + (select count(*) from office_parameter)`.as('changes'),
    )
    .where((where) => where.or([where('docket.closedOn', 'is', null), where('docket.closedOn', '>=', since)]))
})

/**
 * The dockets that he may read and that were not closed before `since`, with his part in each. Every change of a docket
 * leaves an event and every number of the office a row, so their counts tell whether its clocks can have changed.
 */
export const docketsUnderWay = (db: Reader, ability: Ability, since: Day) =>
  underWay(db, {
    read: may(ability, 'read'),
    assign: may(ability, 'assign'),
    edit: may(ability, 'edit'),
    inquire: may(ability, 'inquire'),
    duties: visible(ability, 'read', 'DocketDuty', 'docketDuty'),
    since,
  })

export type UnderWay = Awaited<ReturnType<typeof docketsUnderWay>>[number]

export const docketsById = (db: Reader, ids: string[]) =>
  db.selectFrom('docket').selectAll().where('id', 'in', ids).execute()
