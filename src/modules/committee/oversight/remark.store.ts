import {canSome, type Reader, type RecordKind, visible, withEvents} from '#core'
import type {Recorded} from '../tables.ts'
import {projectSubject, visitSubject} from './oversight.ts'

declare module '#core' {
  interface Database {
    visitRemark: VisitRemarkTable
  }
}

/** What one member adds to the record of a visit. `accountId` is his, also if the secretary typed it. */
export type VisitRemarkTable = Recorded & {
  id: string
  visitId: string
  projectId: string
  memberName: string
  accountId: string | null
  text: string | null
}

/** Its photos belong to the remark, so that they go when it is taken back. */
export const remarkSubject = 'VisitRemark'

export const remarks = withEvents('visitRemark', {
  subject: projectSubject,
  of: 'projectId',
  event: 'committee.oversight',
  own: ['recordedAt', 'recordedByName'],
  as: {memberName: 'member', text: 'remark'},
  unlogged: ['visitId', 'accountId'],
})

export const remarkRecord: RecordKind = {
  label: 'visitRemark.one',
  readable: (db, ability) =>
    canSome(ability, 'read', visitSubject)
      ? db
          .selectFrom('visitRemark')
          .innerJoin('oversightVisit', 'oversightVisit.id', 'visitRemark.visitId')
          .select('visitRemark.id')
          .where(visible(ability, 'read', visitSubject, 'oversightVisit'))
      : null,
}

/** Only for a project that the reader may see. */
export const remarksOf = (db: Reader, projectId: string): Promise<VisitRemarkTable[]> =>
  db.selectFrom('visitRemark').selectAll().where('projectId', '=', projectId).orderBy('id').execute()
