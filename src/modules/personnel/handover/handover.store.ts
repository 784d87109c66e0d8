import {cached, canSome, type Grant, type Reader, type RecordKind, visible, type Writer, withEvents} from '#core'
import {addDays, type Day} from '#thai'
import {loadOfficialNames} from '../official/official-records.store.ts'
import {orderActions, vacatesPosition} from '../order/order.ts'
import {type HandoverNotice, handoverPath, pendingResponsibilityTransferStates} from './handover.ts'

export const responsibilityTransfers = withEvents('succession', {
  subject: 'Succession',
  of: 'officialId',
  event: 'personnel.succession',
  known: ['successorName', 'fromDay'],
  // These columns stay out of the audit trail: only readers of the transferred record may see its details, and that
  // record's own history shows the transfer.
  unlogged: [
    'kind',
    'itemKey',
    'secret',
    'label',
    'readers',
    'problem',
    'successorId',
    'departsOn',
    'state',
    'recordedBy',
  ],
})

export const handoverRecordKind: RecordKind = {
  label: 'succession.one',
  messages: 'succession',
  href: handoverPath,
  names: loadOfficialNames,
  readable: (db, ability) =>
    canSome(ability, 'handOver', 'Official')
      ? db
          .selectFrom('official')
          .select('official.id')
          .where(visible(ability, 'handOver', 'Official', 'official'))
      : null,
}

export const selectResponsibilityTransfers = (db: Reader, officialId: string) =>
  db.selectFrom('succession').selectAll().where('officialId', '=', officialId).orderBy('id').execute()

export const selectTransfersWithTextToClear = (db: Reader, day: Day) =>
  db
    .selectFrom('succession')
    .selectAll()
    .where((where) => where('label', 'is not', null).or('problem', 'is not', null))
    .where('fromDay', '<=', day)
    .execute()

/** Selects the ids of officials with a succession that is pending, or that takes effect today or later. */
export const selectOfficialsInHandover = (db: Reader, today: Day) =>
  db
    .selectFrom('succession')
    .select('officialId')
    .distinct()
    .where((where) =>
      where.or([where('state', 'in', pendingResponsibilityTransferStates), where('fromDay', '>=', today)]),
    )
    .execute()

/** Finds an official with their open account, or else with a closed account, to which work may still be assigned. */
export const findOfficialWithAccount = (db: Reader, id: string) =>
  db
    .selectFrom('official')
    .leftJoin('account', 'account.officialId', 'official.id')
    .select(['official.id', 'title', 'firstName', 'surname', 'unitId', 'account.id as accountId'])
    .where('official.id', '=', id)
    .orderBy('account.closedAt')
    .executeTakeFirst()

/**
 * Selects the open accounts that may take part in a handover: the official's own, and every account with a role or a
 * mandate.
 */
export const selectHandoverAccounts = (db: Reader, officialId: string) =>
  db
    .selectFrom('account')
    .select(['id', 'name', 'officialId', 'accessVersion'])
    .where('closedAt', 'is', null)
    .where((where) =>
      where.or([
        where('officialId', '=', officialId),
        where('id', 'in', db.selectFrom('roleGrant').select('accountId').where('revokedAt', 'is', null)),
        where('id', 'in', db.selectFrom('mandate').select('accountId')),
      ]),
    )
    .execute()

/**
 * Lists the role assignments that an account had on the day before `day`. An assignment that a background job ended at
 * or after the timestamp `began` is still included. An assignment that a person revoked is never included.
 */
export const selectRoleGrantsOnDayBefore = (db: Reader, accountId: string, day: Day, began: string): Promise<Grant[]> =>
  db
    .selectFrom('roleGrant')
    .select(['id', 'role', 'scopeKind', 'scopeId', 'fromDay as from', 'toDay as to'])
    .where('accountId', '=', accountId)
    .where('fromDay', '<', day)
    .where('revokedBy', 'is', null)
    .where((where) => where.or([where('revokedAt', 'is', null), where('revokedAt', '>=', began)]))
    .where((where) => where.or([where('toDay', 'is', null), where('toDay', '>=', addDays(day, -1))]))
    .where((where) => where.or([where('awaitsSecond', '=', 0), where('confirmedAt', 'is not', null)]))
    .execute()

export const selectHandoverNotices = (db: Reader) => db.selectFrom('handoverNotice').selectAll().execute()

export const findHandoverNotice = (db: Reader, officialId: string) =>
  db.selectFrom('handoverNotice').selectAll().where('officialId', '=', officialId).executeTakeFirst()

export async function replaceHandoverNotice(
  db: Writer,
  officialId: string,
  notice: HandoverNotice | null,
): Promise<void> {
  await db.deleteFrom('handoverNotice').where('officialId', '=', officialId).execute()
  if (notice) await db.insertInto('handoverNotice').values(notice).execute()
}

export const listOpenHandoverNotices = cached((db) =>
  db
    .selectFrom('handoverNotice')
    .innerJoin('official', 'official.id', 'handoverNotice.officialId')
    .select(['officialId', 'departsOn', 'steps', 'title', 'firstName', 'surname'])
    .where('isOpen', '=', 1)
    .execute(),
)

/** Finds one of these orders that was issued and may move an official, meaning any order that is not about pay. */
export const findIssuedNonSalaryOrder = (db: Reader, ids: string[]) =>
  db
    .selectFrom('personnelOrder')
    .select('id')
    .where('id', 'in', ids)
    .where('issued', '=', 1)
    .where('kind', 'not in', ['salary', 'special-pay'])
    .executeTakeFirst()

/** The order that moves an official on a day. */
export const findDepartureOrder = (db: Reader, officialId: string, day: Day) =>
  db
    .selectFrom('personnelOrderLine as line')
    .innerJoin('personnelOrder as head', 'head.id', 'line.orderId')
    .select(['head.issuer', 'head.number', 'head.numberYear', 'head.orderedOn'])
    .where('line.officialId', '=', officialId)
    .where(
      'line.action',
      'in',
      orderActions.filter((action) => action === 'second' || vacatesPosition({action})),
    )
    .where('head.effectiveOn', '=', day)
    .where('head.state', 'in', ['in-force', 'applied'])
    .where('head.secret', '=', 0)
    .orderBy('head.id', 'desc')
    .executeTakeFirst()
