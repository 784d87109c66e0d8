import {entity, type Reader} from '#core'
import {privacyPath} from '../privacy.ts'

declare module '#core' {
  interface Permissions {
    ProcessingActivity: 'read' | 'edit'
  }
}

export const processingActivitySubject = 'ProcessingActivity'
export const processingActivitiesPath = `${privacyPath}/activities`
export const processingActivityPath = (key: string): string => `${processingActivitiesPath}/${key}`

/**
 * The entity for processing activities. All data subjects may see the record, but only the officers responsible for it
 * may read its history.
 */
export const processingActivities = entity('processingActivity', {
  subject: processingActivitySubject,
  event: 'privacy.processing',
  name: 'name',
  unlogged: ['code'],
  say: {ended: Boolean},
  page: {
    label: 'processing.one',
    messages: 'processing',
    href: processingActivityPath,
    abilities({allow, provinces}) {
      allow(['read', 'edit'], processingActivitySubject, {unitId: {$in: provinces('privacy-officer')}})
      allow('read', processingActivitySubject, {unitId: {$in: provinces('governor', 'head-of-office')}})
    },
  },
})

export const selectProcessingActivities = (db: Reader, unitId: string) =>
  db.selectFrom('processingActivity').selectAll().where('unitId', '=', unitId).orderBy('id').execute()
