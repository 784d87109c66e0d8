import {canSome, type RecordKind, visible} from '#core'
import {meetingSubject} from './meeting.ts'

/** The scans of minutes with secret matters are encrypted. They and the history are for whoever keeps the meeting. */
export const meetingSecrecy: Pick<RecordKind, 'isSecret' | 'readable'> = {
  isSecret: async ({db}, id) =>
    (await db.selectFrom('meeting').select('secret').where('id', '=', id).executeTakeFirst())?.secret === 1,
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
