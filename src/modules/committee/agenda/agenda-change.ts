// What changed in an agenda after the notice, as members are told of it until they say that they have seen it.
import type {Tx} from '#core'
import {forbidden, type Message} from '#lib'
import type {ReadTasks} from '#services/tasks'
import {meetings} from '../meeting/meeting.store.ts'
import {isInquiry} from '../meeting/meeting.ts'
import {markSeen, unseenChanges, unseenChangesAhead} from './agenda-change.store.ts'
import {itemPath} from './agenda-item.ts'
import type {AgendaChangeTable} from './tables.ts'

export const changeMessage = ({kind, titleBefore, titleAfter}: AgendaChangeTable): Message => ({
  key: `agenda.change.${kind === 'paperWithdrawn' && !titleBefore ? 'secretWithdrawn' : kind}`,
  values: {before: titleBefore ?? '', after: titleAfter ?? ''},
})

export const changePath = ({itemId, meetingId}: AgendaChangeTable): string => itemPath({id: itemId, meetingId})

/** One line on Today for each changed item, with its latest change. */
export const changeTasks: ReadTasks = async ({db, clock}, {ability, actor}) => {
  const changes = await unseenChangesAhead(db, ability, actor.accountId, clock.today())
  // the papers of an item that he has not seen yet are no news of their own
  const toldAs = (change: AgendaChangeTable) =>
    change.kind === 'papers' && changes.some(({itemId, kind}) => itemId === change.itemId && kind === 'added')
      ? 'added'
      : change.kind
  return [...new Map(changes.map((change) => [change.itemId, change])).values()].map((change) => ({
    label: {key: 'pack.change.tile', values: {committee: change.committeeName}},
    about: changeMessage({...change, kind: toldAs(change)}),
    href: changePath(change),
    notice: 'meeting',
    latest: change.id,
    secret: change.secrecy !== 'open' || isInquiry(change),
    unlisted: isInquiry(change),
  }))
}

/** Changes after `upTo` came while he was reading, and stay new. */
export async function acknowledgeChanges(tx: Tx, meetingId: string, upTo: string): Promise<void> {
  const {accountId} = tx.actor
  await meetings.lockForUpdate(tx, meetingId, 'answer', null)
  if (accountId === null) throw forbidden()
  const changes = await unseenChanges(tx.db, tx.ability, accountId, meetingId)
  await markSeen(
    tx.db,
    accountId,
    changes.filter(({id}) => id <= upTo),
  )
}
