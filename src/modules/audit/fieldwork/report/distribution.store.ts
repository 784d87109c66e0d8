import {type Reader, withEvents} from '#core'
import type {DistributionTable} from '../engagement/tables.ts'

export const distributions = withEvents('distribution', {
  subject: 'Engagement',
  of: 'engagementId',
  event: 'audit.engagement',
  own: ['recordedAt', 'recordedByName'],
  as: {paper: 'issuedPaper', way: 'sendingWay'},
})

/** In the order they were recorded. */
export const distributionsOf = (db: Reader, engagementId: string): Promise<DistributionTable[]> =>
  db.selectFrom('distribution').selectAll().where('engagementId', '=', engagementId).orderBy('id').execute()

/** The entries that rest on the governor's decision. */
export const reportsSent = async (db: Reader, engagementId: string): Promise<DistributionTable[]> =>
  (await distributionsOf(db, engagementId)).filter(({paper}) => paper === 'report' || paper === 'follow-up-report')
