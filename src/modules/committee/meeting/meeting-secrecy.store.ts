import {canSome, historyOf, type RecordKind, visible} from '#core'
import {meetingSubject} from './meeting.ts'

/** The scans of minutes with secret matters are encrypted. They and the history are for whoever keeps the meeting. */
export const meetingSecrecy: Pick<RecordKind, 'isSecret' | 'readable'> = {
  async isSecret({db}, id) {
    const row = await db.selectFrom('meeting').select('secret').where('id', '=', id).executeTakeFirst()
    // one that was withdrawn stays in lists, and only its last event says what it was
    const known =
      row ??
      (await historyOf(db, meetingSubject, id)).find(({type}) => type.endsWith('meeting.removed'))?.payload?.before
    return Boolean(known?.secret)
  },
  readable: (db, ability) =>
    canSome(ability, 'read', meetingSubject)
      ? db
          .selectFrom('meeting')
          .select('id')
          .where(visible(ability, 'read', meetingSubject, 'meeting'))
          .where((where) =>
            where.or([where('secret', 'is', null), visible(ability, 'edit', meetingSubject, 'meeting')]),
          )
      : null,
}
