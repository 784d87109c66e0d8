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
