// Compliance rules check complaints and grievances per docket, and disciplinary cases, penalties and appeals per
// accused.

import type {RecordKind} from '#core'
import type {RuleSubject} from '#core/rules'
import {idsOf} from '#lib'
import {docketsFor, maySome} from '../docket/access.store.ts'
import {docketSubject} from '../docket/docket.ts'
import {records} from './records.ts'
import {accusedIn, stepDaysOfAccused, stepDaysOfDockets} from './rule-subject.store.ts'
import {subjects} from './subjects.ts'

const accusedSubject = 'Accused'

/** Returns the URL path of an accused, which leads to their docket. */
export const accusedPath = (id: string): string => `/integrity/accused/${id}`

export const ruleSubjectRecords: Record<string, RecordKind> = {
  [accusedSubject]: {
    label: 'docket.accused',
    confidential: true,
    href: accusedPath,
    readable: (db, ability) =>
      maySome(ability)
        ? docketsFor(db, ability).innerJoin('accused', 'accused.docketId', 'docket.id').select('accused.id')
        : null,
    async names(db, ids) {
      const rows = await db.selectFrom('accused').select(['id', 'name']).where('id', 'in', ids).execute()
      return new Map(rows.map(({id, name}) => [id, name]))
    },
  },
}

const byDocket = (name: keyof typeof subjects): RuleSubject => ({
  subject: subjects[name],
  record: docketSubject,
  keeper: 'hr-head',
  secret: true,
  facts: records[name],
  turningDays: stepDaysOfDockets,
  mend: async (id, _fact, context) => (await import('./resolving-forms.ts')).docketResolvingForm(id, context),
})

const byAccused = (name: keyof typeof subjects): RuleSubject => ({
  ...byDocket(name),
  record: accusedSubject,
  turningDays: stepDaysOfAccused,
  mend: async (id, _fact, context) => (await import('./resolving-forms.ts')).caseResolvingForm(id, context),
  within: (db, page) => (page.subject === docketSubject ? accusedIn(db, [page.id]) : null),
  hasNoPage: true,
  touchedBy: {
    hears: [docketSubject],
    async ids(db, events) {
      const rows = await accusedIn(db, [...new Set(events.map(({subjectId}) => subjectId))]).execute()
      return idsOf(rows)
    },
  },
})

export const docketRuleSubjects: RuleSubject[] = [
  byDocket('complaint'),
  byDocket('grievance'),
  byAccused('disciplinaryCase'),
  byAccused('penaltyOrder'),
  byAccused('appeal'),
]
