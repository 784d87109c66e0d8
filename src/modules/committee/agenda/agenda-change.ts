// Changes made to an agenda after the meeting notice. Members are shown each change until they acknowledge it.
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

/** Builds one task on the Today page for each changed agenda item, describing its latest change. */
export const changeTasks: ReadTasks = async ({db, clock}, {ability, actor}) => {
  const changes = await unseenChangesAhead(db, ability, actor.accountId, clock.today())
  // New attachments to an item that the member has not seen yet are reported as the new item.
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

/**
 * Marks a meeting's agenda changes as seen, up to the change with the ID `upTo`. Later changes were not on the member's
 * page, and stay unread.
 */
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
