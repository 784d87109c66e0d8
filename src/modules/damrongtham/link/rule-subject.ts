import {can} from '#core'
import type {RuleSubject} from '#core/rules'
import {linksToEvaluate} from './link.store.ts'
import {linkPath, linkSubject} from './link.ts'
import {linkFacts} from './link-facts.ts'

export const linkRuleSubject: RuleSubject = {
  subject: linkFacts,
  record: linkSubject,
  keeper: 'centre-head',
  mend: linkPath,
  // Nobody reads the results of a hidden link.
  mayMend: (ability, record) => can(ability, 'edit', linkSubject, {...record, hidden: 0}),
  facts: async ({db}, which) =>
    (await linksToEvaluate(db, which)).map((link) => ({
      id: link.id,
      label: [link.letter, link.agencyName].filter(Boolean).join(' ').slice(0, 240),
      unitId: link.unitId,
      owedBy: {unitId: link.agencyId, rules: ['interior/agency-reports-in-15-days']},
      facts: {
        matterReceivedOn: link.readyOn,
        sentOn: link.sentOn,
        // an agency owes no answer to what the centre took back
        agencyReceivedOn: link.state === 'sent' || link.reportedOn !== null ? link.countsFrom : null,
        agencyReportedOn: link.reportedOn,
        lastNewsOn: link.state === 'sent' ? link.lastNewsOn : null,
        remindersSince: link.reminders,
        addresseeExempt: link.exempt === 1,
        worded: link.asked === 1 ? 'request' : 'order',
      },
    })),
}
