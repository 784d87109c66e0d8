import {cached, entity, type Reader, rowById} from '#core'
import {breachPath, breachSubject} from './breach.ts'

declare module '#core' {
  interface Permissions {
    DataBreach: 'read' | 'know' | 'edit'
  }
}

/**
 * The data breach entity. The data protection officer has only limited access to the audit trail. Roles with wider
 * access may therefore also see a breach, so that they can attach the relevant audit events to it.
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
      // These roles may read audit trail extracts, which they need in order to show who viewed an official's data. This
      // covers only the officials whose records they may read.
      if (has('privacy-officer', 'head-of-office'))
        allow('read', 'Reading', {subject: {$in: [breachSubject, 'Unit', 'Official', 'OfficialEntry']}})
      if (has('administrator')) allow('know', breachSubject)
    },
  },
})

export const breachById = (db: Reader, id: string) => rowById(db, 'dataBreach', id)

/** Lists the breaches that must be notified. An office has very few. */
export const listBreachesWithRisk = cached((db) =>
  db
    .selectFrom('dataBreach')
    .selectAll()
    .where('risk', '<>', 'none')
    .where('destroyedOn', 'is', null)
    .orderBy('id')
    .execute(),
)

export const listUnnotifiedBreaches = (db: Reader) =>
  db
    .selectFrom('dataBreach')
    .selectAll()
    .where('notifiedAt', 'is', null)
    .where('destroyedOn', 'is', null)
    .orderBy('id')
    .execute()
