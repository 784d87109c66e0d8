// Raises an alert when the register makes or removes an overseer. It reads the events, so that no way in is left out.
import {historyOf, type Reader, type Recorded, type Role, type Tx} from '#core'
import {roleNames} from '#services/accounts'
import {fullName} from '#thai'
import {officialsByIds, orderById} from '../order/order.store.ts'
import {writtenOrder} from '../order/order.ts'
import {isFirstFilling, type Overseers, overseersIn} from './overseer.store.ts'

const changing = /^personnel\.(position\.|official\.(created|corrected|import|merged|moved|order))/

/** The fields of events that say who holds an office, and on which days. */
const decisive =
  /^(firstName|surname|birthDate|retiresOn|enteredOn|unitId|position(Title|Number|Type)|postingSince|status(Since)?|formerFileId)$/

export async function alertOverseerChanges(tx: Tx, events: readonly Recorded[]): Promise<void> {
  const changes = events.filter(({type}) => changing.test(type))
  if (changes.length === 0) return
  const overseers = await overseersIn(tx.db, tx.today)
  for (const event of changes) {
    if (event.subject === 'Position') await alertRetitled(tx, overseers, event)
    const roles = overseers.ever(event.subjectId)
    if (roles.length === 0) continue
    const {before, after} = await payloadOf(tx, event)
    const isFirstImport =
      !before && event.type.endsWith('.imported') && (await isFirstFilling(tx.db, changes.length, tx.now))
    if (!isFirstImport && Object.keys({...before, ...after}).some((field) => decisive.test(field)))
      await alertOverseers(tx, event.subjectId, 'official.alert.changed', roles, after)
  }
  await tx.flush()
}

const payloadOf = async ({db}: Tx, {subject, subjectId, type}: Recorded) =>
  (await historyOf(db, subject, subjectId, 10)).find((event) => event.type === type)?.payload ?? {}

/** The title in the register of posts gives an office as well as that in the holder's file. */
async function alertRetitled(tx: Tx, {postings, officesOf}: Overseers, event: Recorded): Promise<void> {
  const holdings = postings.filter(({positionId}) => positionId === event.subjectId)
  for (const post of new Map(holdings.map((each) => [each.officialId, each])).values()) {
    const {before, after} = await payloadOf(tx, event)
    if (!after?.positionTitle) return
    const byTitle = (title: unknown) => officesOf({...post, positionId: null, positionTitle: String(title)})
    const roles = [before?.positionTitle, post.title]
      .flatMap(byTitle)
      .filter((it) => !byTitle(post.positionTitle).includes(it))
    if (roles.length > 0) await alertOverseers(tx, post.officialId, 'official.alert.changed', roles)
  }
}

/** A job applies an order, and whoever entered it is no second person. */
export const orderTypist = async (db: Reader, orderId: string) =>
  (await historyOf(db, 'Order', orderId)).findLast((it) => it.accountId)?.accountId ?? null

/** Says neither the status nor the reason, nor the number of a secret order: they could reveal a case. */
export async function alertOverseers(
  tx: Tx,
  id: string,
  key: string,
  roles: Role[],
  {orderId, orderNumber}: Record<string, unknown> = {},
): Promise<void> {
  const row = (await officialsByIds(tx.db, [id])).get(id)
  if (!row) return
  const order = orderId ? await orderById(tx.db, String(orderId)) : undefined
  const concerns = order ? await orderTypist(tx.db, order.id) : null
  const cited = order?.secret === 0 ? writtenOrder(order) : orderNumber
  const values = {name: fullName(row), roles: roleNames(roles), order: String(cited ?? '-')}
  const about = {subject: 'Official', subjectId: id, unitId: row.unitId}
  tx.record({type: 'personnel.official.overseers-alerted', ...about, alert: {key, values, concerns}})
}
