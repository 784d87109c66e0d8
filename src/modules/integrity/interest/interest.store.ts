import {buildNameLookup, cached, entity, type Reader} from '#core'
import {outOfServiceCondition} from '#modules/personnel'
import {type Day, fullName} from '#thai'
import {interestSubject, officialInterestsPath, postChangePath, postChangeSubject} from './interest.ts'
import type {InterestTable} from './tables.ts'

/** The entity for private interests. All interests of one official share a single history in the audit trail. */
export const interests = entity('interest', {
  subject: interestSubject,
  of: 'officialId',
  event: 'integrity.interest',
  name: buildNameLookup('official', fullName),
  known: ['party'],
  page: {label: 'interest.one', messages: 'interest', href: officialInterestsPath},
})

export const postChanges = entity('postChange', {
  subject: postChangeSubject,
  event: 'integrity.postChange',
  name: 'name',
  unlogged: ['officialId', 'orderId', 'state'],
  page: {label: 'postChange.one', messages: 'postChange', href: postChangePath, confidential: true},
})

export const listInterestsOfOfficials = (db: Reader, officialIds: readonly string[]): Promise<InterestTable[]> =>
  db
    .selectFrom('interest')
    .selectAll()
    .where('officialId', 'in', ['', ...officialIds])
    .where('withdrawnOn', 'is', null)
    .orderBy('id')
    .execute()

export const selectActivePostChanges = (db: Reader) =>
  db.selectFrom('postChange').selectAll().where('state', '=', 'standing')

/** Selects the position changes, each with whether its official is out of service on `day`. */
export const selectPostChangesWithDeparture = (db: Reader, day: Day) =>
  selectActivePostChanges(db).select(({ref}) => outOfServiceCondition(ref('postChange.officialId'), day).as('hasLeft'))

/** Lists the position changes that await a declaration, and those with the given IDs. It checks no permission. */
export const listOpenPostChanges = cached((db: Reader, ids: string[], today: Day) =>
  selectPostChangesWithDeparture(db, today)
    .where((where) =>
      where.or([
        where('id', 'in', ['', ...ids]),
        where.and([where('postTaken', 'is not', null), where('declaredOn', 'is', null)]),
      ]),
    )
    .orderBy('id')
    .execute(),
)

export const postChangesOfOrder = (db: Reader, orderId: string) =>
  db.selectFrom('postChange').selectAll().where('orderId', '=', orderId).execute()

export const listIssuedOrdersByIds = (db: Reader, ids: readonly string[]) =>
  db
    .selectFrom('personnelOrder')
    .select(['id', 'unitId', 'state', 'secret', 'orderedOn', 'effectiveOn'])
    .where('id', 'in', ids)
    .where('state', 'in', ['in-force', 'applied', 'cancelled'])
    .execute()

export const selectLinesOfPersonnelOrder = (db: Reader, orderId: string) =>
  db.selectFrom('personnelOrderLine').selectAll().where('orderId', '=', orderId).execute()
