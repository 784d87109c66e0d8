import {entity, type Reader, rowById} from '#core'
import {breachPath, breachSubject} from './breach.ts'

declare module '#core' {
  interface Permissions {
    DataBreach: 'read' | 'know' | 'edit'
  }
}

/**
 * The data breach entity. The data protection officer can read little of the audit trail, so roles with wider access
 * may see a breach and attach their own extract of the trail.
 */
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
      // These roles need an audit trail extract to show who viewed the officials whose records they may read.
      if (has('privacy-officer', 'head-of-office'))
        allow('read', 'Reading', {subject: {$in: [breachSubject, 'Unit', 'Official', 'OfficialEntry']}})
      if (has('administrator')) allow('know', breachSubject)
    },
  },
})

export const breachById = (db: Reader, id: string) => rowById(db, 'dataBreach', id)
