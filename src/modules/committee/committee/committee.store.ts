import {type Ability, cachedQuery, can, columnsMatchWords, entity, type Reader, type SqlCondition, visible} from '#core'
import type {CommitteeTable} from '../tables.ts'
import {committeePath} from './committee.ts'

/** The committee entity. Anyone who may read a committee may also read the history of its members. */
export const committees = entity('committee', {
  subject: 'Committee',
  event: 'committee.committee',
  name: 'name',
  page: {label: 'committee.one', table: 'committee', href: committeePath},
  as: {kind: 'committeeKind'},
  // `closedReason` is left out of the changes logged in the audit trail, because the same text is logged as the event's
  // reason.
  unlogged: ['closedReason'],
})

export type CommitteeFilter = {kind: string | null; closed: boolean | 'all'; text: string}

/** The committees that the reader may see, by name. An office has a few dozen at most. */
export async function visibleCommittees(
  db: Reader,
  ability: Ability,
  {kind, closed, text}: CommitteeFilter,
): Promise<CommitteeTable[]> {
  let query = committees.all(db, ability)
  if (closed !== 'all') query = query.where('closedOn', closed ? 'is not' : 'is', null)
  if (kind !== null) query = query.where('kind', '=', kind)
  if (text !== '') query = query.where(columnsMatchWords(['committee.name'], text))
  return query.orderBy('name').orderBy('id').execute()
}

const openCommitteesQuery = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db.selectFrom('committee').selectAll().where(rows).where('closedOn', 'is', null),
)

/** The open committees that the reader may see and change. */
export async function editableCommittees(db: Reader, ability: Ability): Promise<CommitteeTable[]> {
  const rows = await openCommitteesQuery(db, {rows: visible(ability, 'read', 'Committee', 'committee')})
  return rows.filter((row) => can(ability, 'edit', 'Committee', row))
}

/** Lists all open committees without a permission check, for compliance checks and the nightly job. */
export const listOpenCommittees = (db: Reader): Promise<CommitteeTable[]> =>
  db.selectFrom('committee').selectAll().where('closedOn', 'is', null).orderBy('id').execute()

/** Lists all committees, including closed ones, which a check of a past date needs. */
export const allCommittees = (db: Reader): Promise<CommitteeTable[]> =>
  db.selectFrom('committee').selectAll().orderBy('id').execute()
