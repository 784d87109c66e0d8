// Loads summaries of duty items, each with its owner and evidence count, in one query.
import {type Ability, cachedQuery, createRowPrecheck, type Reader, type SqlCondition, visible} from '#core'
import type {Day} from '#thai'
import {dutyItemSubject} from '../duty.ts'
import {ownerHasLeftCondition} from './owner.store.ts'

const selectItemSummaries = (db: Reader) =>
  db
    .selectFrom('dutyItem')
    .innerJoin('duty', 'duty.id', 'dutyItem.dutyId')
    .leftJoin('account', 'account.id', 'dutyItem.ownerId')
    .leftJoin('official', 'official.id', 'account.officialId')
    .select(['dutyItem.id', 'dutyId', 'code', 'dutyItem.title', 'dutyItem.state', 'dueOn', 'doneOn'])
    .select(['duty.kind', 'duty.fiscalYear', 'account.name as owner', ownerHasLeftCondition.as('ownerLeft')])
    .select(({selectFrom, fn}) =>
      selectFrom('dutyEvidence')
        .select(fn.countAll<number>().as('count'))
        .whereRef('dutyEvidence.itemId', '=', 'dutyItem.id')
        .where('withdrawnOn', 'is', null)
        .as('evidence'),
    )

const yearSummariesQuery = cachedQuery((db, {dutyId}: {dutyId: string}) =>
  selectItemSummaries(db).where('dutyId', '=', dutyId).orderBy('dutyItem.position'),
)

export const listDutyItemSummaries = (db: Reader, dutyId: string) => yearSummariesQuery(db, {dutyId})

export const loadDutyItemSummary = (db: Reader, id: string) =>
  selectItemSummaries(db).where('dutyItem.id', '=', id).executeTakeFirstOrThrow()

export type DutyItemSummary = Awaited<ReturnType<typeof loadDutyItemSummary>>

const selectOpenItems = (db: Reader) =>
  selectItemSummaries(db).where('dutyItem.state', '=', 'open').orderBy('dueOn').orderBy('dutyItem.id')

export const hasOpenDutyItems = createRowPrecheck((db) =>
  db.selectFrom('dutyItem').select('ownerId').distinct().where('state', '=', 'open'),
)

export const listOpenItemsByAccount = cachedQuery((db: Reader, {accountId}: {accountId: string}) =>
  selectOpenItems(db).where('ownerId', '=', accountId),
)

const laggingRows = cachedQuery((db: Reader, {rows, today}: {rows: SqlCondition; today: Day}) =>
  selectOpenItems(db)
    .where(rows)
    .where((where) => where.or([where('dueOn', '<', today), where('ownerId', 'is', null), ownerHasLeftCondition])),
)

/** Lists the open duty items that are overdue, unassigned, or owned by someone who has left. */
export const listLateOrUnownedItems = (db: Reader, ability: Ability, action: 'read' | 'edit', today: Day) =>
  laggingRows(db, {rows: visible(ability, action, dutyItemSubject, 'dutyItem'), today})

export const listDutyItemsDueBetween = (db: Reader, ability: Ability, from: Day, to: Day) =>
  selectItemSummaries(db)
    .where(visible(ability, 'read', dutyItemSubject, 'dutyItem'))
    .where('dutyItem.state', '<>', 'dropped')
    .where('dueOn', '>=', from)
    .where('dueOn', '<=', to)
    .orderBy('dueOn')
    .orderBy('dutyItem.position')
    .execute()
