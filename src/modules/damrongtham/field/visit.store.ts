import {canSome, type Reader, type RecordKind, visible, withEvents} from '#core'
import {matterSubject} from '../matter/matter.ts'
import {visitSubject} from './visit.ts'

export const siteVisits = withEvents('siteVisit', {
  subject: matterSubject,
  of: 'matterId',
  event: 'damrongtham.matter',
  as: {place: 'visitPlace'},
  // Log only the length of these texts. The audit trail remains after a matter is handed over to HR, and must not
  // reveal these details then.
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

export const listSiteVisits = (db: Reader, matterId: string) =>
  db.selectFrom('siteVisit').selectAll().where('matterId', '=', matterId).orderBy('visitedOn').orderBy('id').execute()
