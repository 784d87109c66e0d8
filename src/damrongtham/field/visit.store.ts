import {canSome} from '../../platform/access/ability.ts'
import {visible} from '../../platform/access/visible.ts'
import type {Reader} from '../../platform/db/database.ts'
import type {RecordKind} from '../../platform/slice.ts'
import {withEvents} from '../../platform/with-events.ts'
import {matterSubject} from '../matter/matter.ts'
import {visitSubject} from './visit.ts'

export const visits = withEvents('siteVisit', {
  subject: matterSubject,
  of: 'matterId',
  event: 'damrongtham.matter',
  as: {place: 'visitPlace'},
  // the trail outlasts a hand-over to HR
  long: ['place', 'coordinates', 'visitors', 'found'],
})

export const visitRecords: Record<string, RecordKind> = {
  [visitSubject]: {
    label: 'siteVisit.one',
    readable: (db, ability) =>
      canSome(ability, 'read', matterSubject)
        ? db
            .selectFrom('siteVisit')
            .innerJoin('matter', 'matter.id', 'siteVisit.matterId')
            .select('siteVisit.id')
            .where(visible(ability, 'read', matterSubject, 'matter'))
        : null,
  },
}

export const visitsOf = (db: Reader, matterId: string) =>
  db.selectFrom('siteVisit').selectAll().where('matterId', '=', matterId).orderBy('visitedOn').orderBy('id').execute()
