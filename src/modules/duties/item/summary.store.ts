// Loads summaries of duty items, each with its owner and evidence count, in one query.
import {type Ability, cached, cachedQuery, type Reader, visible} from '#core'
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

/** Lists the whole office's open duty items, earliest due date first, without checking permissions. */
export const listOpenDutyItems = cached((db) =>
  selectItemSummaries(db)
    .select(['dutyItem.unitId', 'dutyItem.ownerId'])
    .where('dutyItem.state', '=', 'open')
    .orderBy('dueOn')
    .orderBy('dutyItem.id')
    .execute(),
)

export type OpenDutyItem = Awaited<ReturnType<typeof listOpenDutyItems>>[number]

const selectVisibleItems = (db: Reader, ability: Ability) =>
  selectItemSummaries(db)
    .where(visible(ability, 'read', dutyItemSubject, 'dutyItem'))
    .where('dutyItem.state', '<>', 'dropped')

export const listDutyItemsDueBetween = (db: Reader, ability: Ability, from: Day, to: Day) =>
  selectVisibleItems(db, ability)
    .where('dueOn', '>=', from)
    .where('dueOn', '<=', to)
    .orderBy('dueOn')
    .orderBy('dutyItem.position')
    .execute()

/** Lists the items of all years that are on their checklists, the latest year first and then by due date. */
export const listVisibleDutyItems = (db: Reader, ability: Ability) =>
  selectVisibleItems(db, ability)
    .orderBy('duty.fiscalYear', 'desc')
    .orderBy('dueOn')
    .orderBy('dutyId')
    .orderBy('dutyItem.position')
    .execute()
