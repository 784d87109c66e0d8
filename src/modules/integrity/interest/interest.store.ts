import {
  type Ability,
  buildNameLookup,
  cachedQuery,
  createRowPrecheck,
  entity,
  type Reader,
  type SqlCondition,
  visible,
} from '#core'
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

type OpenQuery = {rows: SqlCondition; officialId: string; today: Day}

const openChanges = cachedQuery((db: Reader, {rows, officialId, today}: OpenQuery) =>
  db
    .selectFrom('postChange')
    .selectAll()
    .select(({ref}) => outOfServiceCondition(ref('postChange.officialId'), today).as('hasLeft'))
    .where(rows)
    .where('state', '=', 'standing')
    .where((where) =>
      where.or([
        where('officialId', '=', officialId),
        where('naccToldOn', 'is', null),
        where.and([where('postTaken', 'is not', null), where('declaredOn', 'is', null)]),
      ]),
    )
    .orderBy('id'),
)

const hasChanges = createRowPrecheck((db) => db.selectFrom('postChange').select(['officialId', 'unitId']))

/**
 * Lists the position changes that still need a notice or a declaration, plus all of the user's own position changes.
 */
export const listOpenPostChanges = async (db: Reader, ability: Ability, officialId: string | null, today: Day) =>
  (await hasChanges(db, ability.rulesFor('read', postChangeSubject)))
    ? openChanges(db, {
        rows: visible(ability, 'read', postChangeSubject, 'postChange'),
        officialId: officialId ?? '',
        today,
      })
    : []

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
