// Raises an alert when a change to the register appoints or removes an oversight officer. It listens to audit events,
// so that every way of changing the register is covered.
import {loadRecordEvents, type Reader, type RecordedEvent, type Role, type Tx} from '#core'
import {toRoleMessages} from '#services/accounts'
import {fullName} from '#thai'
import {officialsByIds, orderById} from '../order/order.store.ts'
import {formatOrderNumber} from '../order/order.ts'
import {isInitialRegisterImport, loadOverseers, type Overseers} from './overseer.store.ts'

const relevantEventPattern = /^personnel\.(position\.|official\.(created|corrected|import|merged|moved|order))/

/**
 * Matches the personnel fields that determine who holds an oversight position and on which dates. A change to one of
 * these fields can raise an alert.
 */
const relevantFieldPattern =
  /^(firstName|surname|birthDate|retiresOn|enteredOn|unitId|position(Title|Number|Type)|postingSince|status(Since)?|formerFileId)$/

export async function alertOnOversightOfficerChanges(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  const changes = events.filter(({type}) => relevantEventPattern.test(type))
  if (changes.length === 0) return
  const overseers = await loadOverseers(tx.db, tx.today)
  for (const event of changes) {
    if (event.subject === 'Position') await alertRetitled(tx, overseers, event)
    const roles = overseers.ever(event.subjectId)
    if (roles.length === 0) continue
    const {before, after} = await payloadOf(tx, event)
    const isFirstImport =
      !before && event.type.endsWith('.imported') && (await isInitialRegisterImport(tx.db, changes.length, tx.now))
    if (!isFirstImport && Object.keys({...before, ...after}).some((field) => relevantFieldPattern.test(field)))
      await recordOversightAlertForOfficial(tx, event.subjectId, 'official.alert.changed', roles, after)
  }
  await tx.flush()
}

const payloadOf = async ({db}: Tx, {subject, subjectId, type}: RecordedEvent) =>
  (await loadRecordEvents(db, subject, subjectId, 10)).find((event) => event.type === type)?.payload ?? {}

/**
 * Raises an alert if renaming a position makes its holder gain or lose an oversight role. These roles follow from job
 * titles, both in the position register and in the official's personnel file.
 */
async function alertRetitled(tx: Tx, {listPostingsTo, officesOf}: Overseers, event: RecordedEvent): Promise<void> {
  const holdings = await listPostingsTo(event.subjectId)
  for (const post of new Map(holdings.map((each) => [each.officialId, each])).values()) {
    const {before, after} = await payloadOf(tx, event)
    if (!after?.positionTitle) return
    const byTitle = (title: unknown) => officesOf({...post, positionId: null, positionTitle: String(title)})
    const roles = [before?.positionTitle, post.title]
      .flatMap(byTitle)
      .filter((it) => !byTitle(post.positionTitle).includes(it))
    if (roles.length > 0) await recordOversightAlertForOfficial(tx, post.officialId, 'official.alert.changed', roles)
  }
}

/**
 * Finds the account of the user who entered a personnel order. The order is applied by a background job, but an alert
 * about it must be attributed to that user, who may not act as its independent reviewer.
 */
export const findOrderAuthorAccount = async (db: Reader, orderId: string) =>
  (await loadRecordEvents(db, 'Order', orderId)).findLast((it) => it.accountId)?.accountId ?? null

/**
 * Records an alert about an official for the oversight officers. It omits the status, the reason and a secret order's
 * number, which could reveal a disciplinary case.
 */
export async function recordOversightAlertForOfficial(
  tx: Tx,
  id: string,
  key: string,
  roles: Role[],
  {orderId, orderNumber}: Record<string, unknown> = {},
): Promise<void> {
  const row = (await officialsByIds(tx.db, [id])).get(id)
  if (!row) return
  const order = orderId ? await orderById(tx.db, String(orderId)) : undefined
  const concerns = order ? await findOrderAuthorAccount(tx.db, order.id) : null
  const cited = order?.secret === 0 ? formatOrderNumber(order) : orderNumber
  const values = {name: fullName(row), roles: toRoleMessages(roles), order: String(cited ?? '-')}
  const about = {subject: 'Official', subjectId: id, unitId: row.unitId}
  tx.record({type: 'personnel.official.overseers-alerted', ...about, alert: {key, values, concerns}})
}
