import {entity, type Reader} from '#core'
import {privacyPath} from '../privacy.ts'

declare module '#core' {
  interface Permissions {
    ProcessingActivity: 'read' | 'edit'
  }
}

export const activitySubject = 'ProcessingActivity'
export const activitiesPath = `${privacyPath}/activities`
export const activityPath = (key: string): string => `${activitiesPath}/${key}`

/**
 * The entity for processing activities. All data subjects may see the record, but only the officers responsible for it
 * may read its history.
 */
export const activities = entity('processingActivity', {
  subject: activitySubject,
  event: 'privacy.processing',
  name: 'name',
  unlogged: ['code'],
  say: {ended: Boolean},
  page: {
    label: 'processing.one',
    messages: 'processing',
    href: activityPath,
    abilities({allow, provinces}) {
      allow(['read', 'edit'], activitySubject, {unitId: {$in: provinces('privacy-officer')}})
      allow('read', activitySubject, {unitId: {$in: provinces('governor', 'head-of-office')}})
    },
  },
})

export const activityRows = (db: Reader, unitId: string) =>
  db.selectFrom('processingActivity').selectAll().where('unitId', '=', unitId).orderBy('id').execute()
