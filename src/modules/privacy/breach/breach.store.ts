import {entity, type Reader, rowById} from '#core'
import {breachPath, breachSubject} from './breach.ts'

declare module '#core' {
  interface Permissions {
    DataBreach: 'read' | 'know' | 'edit'
  }
}

/** The officer reads little of the trail himself, so those who do may know of a breach and attach their part of it. */
export const breaches = entity('dataBreach', {
  subject: breachSubject,
  event: 'privacy.dataBreach',
  seenBy: 'know',
  name: 'title',
  lists: ['kinds'],
  unlogged: ['partsMissing'],
  page: {
    label: 'dataBreach.one',
    messages: 'dataBreach',
    href: breachPath,
    confidential: true,
    abilities({allow, has, provinces}) {
      allow(['know', 'read', 'edit'], breachSubject, {unitId: {$in: provinces('privacy-officer', 'head-of-office')}})
      allow(['know', 'read'], breachSubject, {unitId: {$in: provinces('governor')}})
      allow('know', breachSubject, {unitId: {$in: provinces('hr-head')}})
      // an extract of the trail has to show them who looked at the officials that they may read
      if (has('privacy-officer', 'head-of-office'))
        allow('read', 'Reading', {subject: {$in: [breachSubject, 'Unit', 'Official', 'OfficialEntry']}})
      if (has('administrator')) allow('know', breachSubject)
    },
  },
})

export const breachById = (db: Reader, id: string) => rowById(db, 'dataBreach', id)
