// Compliance rules check complaints and grievances per docket, and disciplinary cases, penalties and appeals per
// accused.

import type {RecordKind} from '#core'
import type {RuleSubject} from '#core/rules'
import {pluckIds} from '#lib'
import {canAccessSomeDocket, selectAccessibleDockets} from '../docket/access.store.ts'
import {docketSubject} from '../docket/docket.ts'
import {docketDeadlineRuleIds} from '../law.ts'
import {docketFactReaders} from './records.ts'
import {listStepDatesByAccused, listStepDatesByDocket, selectAccusedIds} from './rule-subject.store.ts'
import {docketSubjectDefinitions} from './subjects.ts'

const accusedSubject = 'Accused'

/** Returns the URL path of an accused, which leads to their docket. */
export const accusedPath = (id: string): string => `/integrity/accused/${id}`

export const accusedRecordKinds: Record<string, RecordKind> = {
  [accusedSubject]: {
    label: 'docket.accused',
    confidential: true,
    href: accusedPath,
    readable: (db, ability) =>
      canAccessSomeDocket(ability)
        ? selectAccessibleDockets(db, ability)
            .innerJoin('accused', 'accused.docketId', 'docket.id')
            .select('accused.id')
        : null,
    async names(db, ids) {
      const rows = await db.selectFrom('accused').select(['id', 'name']).where('id', 'in', ids).execute()
      return new Map(rows.map(({id, name}) => [id, name]))
    },
  },
}

const defineDocketRuleSubject = (name: keyof typeof docketSubjectDefinitions): RuleSubject => ({
  subject: docketSubjectDefinitions[name],
  record: docketSubject,
  keeper: 'hr-head',
  secret: true,
  facts: docketFactReaders[name],
  turningDays: listStepDatesByDocket,
  // `clock/tasks.ts` presents the shipped deadlines. That of a rule which the office adds goes to the docket's staff.
  deadlineTask: ({ruleId}) => (docketDeadlineRuleIds.includes(ruleId) ? null : {}),
  owesDeadline: ({ability}) => canAccessSomeDocket(ability, 'edit'),
  mend: async (id, _fact, context) => (await import('./resolving-forms.ts')).findFormToFixDocketBreach(id, context),
})

const defineAccusedRuleSubject = (name: keyof typeof docketSubjectDefinitions): RuleSubject => ({
  ...defineDocketRuleSubject(name),
  record: accusedSubject,
  turningDays: listStepDatesByAccused,
  mend: async (id, fact, context) => (await import('./resolving-forms.ts')).findFormToFixCaseBreach(id, fact, context),
  within: (db, page) => (page.subject === docketSubject ? selectAccusedIds(db, [page.id]) : null),
  hasNoPage: true,
  touchedBy: {
    hears: [docketSubject],
    async ids(db, events) {
      const rows = await selectAccusedIds(db, [...new Set(events.map(({subjectId}) => subjectId))]).execute()
      return pluckIds(rows)
    },
  },
})

export const docketRuleSubjects: RuleSubject[] = [
  defineDocketRuleSubject('complaint'),
  defineDocketRuleSubject('grievance'),
  defineAccusedRuleSubject('disciplinaryCase'),
  defineAccusedRuleSubject('penaltyOrder'),
  defineAccusedRuleSubject('appeal'),
]
