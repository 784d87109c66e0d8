// Loads summaries of duty items, each with its owner and evidence count, in one query.
import {type Ability, cachedQuery, type Reader, type SqlCondition, visible, whoHas} from '#core'
import type {Day} from '#thai'
import {itemSubject} from '../duty.ts'
import {hasLeft} from './owner.store.ts'

const standing = (db: Reader) =>
  db
    .selectFrom('dutyItem')
    .innerJoin('duty', 'duty.id', 'dutyItem.dutyId')
    .leftJoin('account', 'account.id', 'dutyItem.ownerId')
    .leftJoin('official', 'official.id', 'account.officialId')
    .select(['dutyItem.id', 'dutyId', 'code', 'dutyItem.title', 'dutyItem.state', 'dueOn', 'doneOn'])
    .select(['duty.kind', 'duty.fiscalYear', 'account.name as owner', hasLeft.as('ownerLeft')])
    .select(({selectFrom, fn}) =>
      selectFrom('dutyEvidence')
        .select(fn.countAll<number>().as('count'))
        .whereRef('dutyEvidence.itemId', '=', 'dutyItem.id')
        .where('withdrawnOn', 'is', null)
        .as('evidence'),
    )

const ofYear = cachedQuery((db, {dutyId}: {dutyId: string}) =>
  standing(db).where('dutyId', '=', dutyId).orderBy('dutyItem.position'),
)

export const standingOfYear = (db: Reader, dutyId: string) => ofYear(db, {dutyId})

export const standingOfItem = (db: Reader, id: string) =>
  standing(db).where('dutyItem.id', '=', id).executeTakeFirstOrThrow()

export type Standing = Awaited<ReturnType<typeof standingOfItem>>

const open = (db: Reader) => standing(db).where('dutyItem.state', '=', 'open').orderBy('dueOn').orderBy('dutyItem.id')

export const hasOpenItems = whoHas((db) =>
  db.selectFrom('dutyItem').select('ownerId').distinct().where('state', '=', 'open'),
)

export const openItemsOf = cachedQuery((db: Reader, {accountId}: {accountId: string}) =>
  open(db).where('ownerId', '=', accountId),
)

const laggingRows = cachedQuery((db: Reader, {rows, today}: {rows: SqlCondition; today: Day}) =>
  open(db)
    .where(rows)
    .where((where) => where.or([where('dueOn', '<', today), where('ownerId', 'is', null), hasLeft])),
)

/** Lists the open duty items that are overdue, unassigned, or owned by someone who has left. */
export const lagging = (db: Reader, ability: Ability, action: 'read' | 'edit', today: Day) =>
  laggingRows(db, {rows: visible(ability, action, itemSubject, 'dutyItem'), today})

export const dueBetween = (db: Reader, ability: Ability, from: Day, to: Day) =>
  standing(db)
    .where(visible(ability, 'read', itemSubject, 'dutyItem'))
    .where('dutyItem.state', '<>', 'dropped')
    .where('dueOn', '>=', from)
    .where('dueOn', '<=', to)
    .orderBy('dueOn')
    .orderBy('dutyItem.position')
    .execute()
