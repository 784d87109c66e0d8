// Changes made to an agenda after the meeting notice. Members are shown each change until they acknowledge it. The
// secretary is shown the changes that followed from other records.
import type {Tx} from '#core'
import {forbidden, type Message} from '#lib'
import type {TaskLoader} from '#services/tasks'
import {meetings} from '../meeting/meeting.store.ts'
import {isInquiryCommittee} from '../meeting/meeting.ts'
import {listUnseenAgendaChanges, listUpcomingAgendaChanges, markAgendaChangesSeen} from './agenda-change.store.ts'
import {agendaItemPath} from './agenda-item.ts'
import type {AgendaChangeTable} from './tables.ts'

export const agendaChangeMessage = ({kind, titleBefore, titleAfter}: AgendaChangeTable): Message => ({
  key: `agenda.change.${kind === 'paperWithdrawn' && !titleBefore ? 'secretWithdrawn' : kind}`,
  values: {before: titleBefore ?? '', after: titleAfter ?? ''},
})

export const changedAgendaItemPath = ({itemId, meetingId}: AgendaChangeTable): string =>
  agendaItemPath({id: itemId, meetingId})

/** Builds one task on the Today page for each changed agenda item, describing its latest change. */
export const agendaChangeTasks: TaskLoader = async ({db, clock}, {ability, actor}) => {
  const changes = await listUpcomingAgendaChanges(db, {ability, actor}, actor.accountId, clock.today())
  // If an item was added and then given attachments before the member saw either change, the member is told that the
  // item is new, not that it has new attachments.
  const displayKind = (change: AgendaChangeTable) =>
    change.kind === 'papers' && changes.some(({itemId, kind}) => itemId === change.itemId && kind === 'added')
      ? 'added'
      : change.kind
  return [...new Map(changes.map((change) => [change.itemId, change])).values()].map((change) => ({
    label: {key: 'pack.change.tile', values: {committee: change.committeeName}},
    about: agendaChangeMessage({...change, kind: displayKind(change)}),
    href: changedAgendaItemPath(change),
    notice: 'meeting',
    latest: change.id,
    secret: change.secrecy !== 'open' || isInquiryCommittee(change),
    unlisted: isInquiryCommittee(change),
  }))
}

/**
 * Marks a meeting's agenda changes as seen, up to the change with the ID `upTo`. Later changes were not on the member's
 * page, and stay unread.
 */
export async function acknowledgeAgendaChanges(tx: Tx, meetingId: string, upTo: string): Promise<void> {
  const {accountId} = tx.actor
  await meetings.lockForUpdate(tx, meetingId, 'read', null)
  if (accountId === null) throw forbidden()
  const changes = await listUnseenAgendaChanges(tx.db, tx, accountId, meetingId)
  await markAgendaChangesSeen(
    tx.db,
    accountId,
    changes.filter(({id}) => id <= upTo),
  )
}
