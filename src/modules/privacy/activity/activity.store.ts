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

/** The record itself is for all whose data it is about; its history is for those who answer for it. */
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
