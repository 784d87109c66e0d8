// Engagements of this year's plan that have begun.

import {addDays, type Day, fiscalYearOf} from '#thai'
import {demoAuditableAreas, demoPlanItems} from './auditable-areas.ts'
import {agencies} from './audited-agencies.ts'
import * as f from './engagement-findings.ts'
import type {DemoEngagement} from './engagement-story.ts'
import {planInForceOn} from './planning.ts'
import {findingsText, storiesText} from './texts/engagements.ts'

/**
 * Returns this year's example engagements. An engagement whose fieldwork would begin before the plan's approval becomes
 * a special order outside the plan, and may have begun last year.
 */
export function currentYearEngagements(today: Day): DemoEngagement[] {
  const year = fiscalYearOf(today)
  return plannedStories(year).map((story) => {
    const {planned, ...rest} = story
    const item = demoPlanItems.find(({thing}) => thing === planned)
    if (!item || addDays(today, story.begins) >= planInForceOn(year)) return story
    const title = storiesText.auditTitle(demoAuditableAreas[item.thing]?.name ?? '')
    const order = {reason: storiesText.additionalAudit, letter: `มห 0017/${3810 + item.thing}`}
    return {...rest, ordered: {...order, title, kind: item.kind, days: item.personDays}}
  })
}

const plannedStories = (year: number): DemoEngagement[] => [
  {
    year,
    begins: -72,
    of: 'today',
    until: 'final-report',
    agency: agencies.works,
    kit: 'contract',
    passed: 2,
    planned: 0,
    slots: [
      {who: 'auditor', from: 0, to: 29, days: 20},
      {who: 'chief', from: 0, to: 20, days: 12},
      {who: 'second', from: 0, to: 50, days: 28},
    ],
    conclusion: storiesText.thisYear.embankment.conclusion,
    rating: 'พอใช้',
    order: storiesText.thisYear.embankment.order,
    findings: [
      {
        ...f.lateDeliveryFinding,
        found: storiesText.thisYear.embankment.found,
        effect: storiesText.thisYear.embankment.effect,
        damage: 92_000,
        toReturn: 92_000,
        dueIn: 90,
        revised: storiesText.thisYear.embankment.amendment,
        answer: {stance: 'in-part', ...storiesText.thisYear.embankment.answer},
      },
      {...f.siteDiaryFinding, dueIn: 60, revised: {reason: storiesText.thisYear.embankment.diaryWithdrawn}},
    ],
  },
  {
    year,
    begins: -10,
    of: 'today',
    until: 'fieldwork',
    agency: agencies.health,
    kit: 'medicine',
    planned: 1,
    slots: [
      {who: 'auditor', from: 0, to: 34, days: 22},
      {who: 'chief', from: 6, to: 17, days: 8},
      {who: 'second', from: 0, to: 37, days: 25},
    ],
    findings: [
      {
        ...f.splitPurchaseFinding,
        ...findingsText.falseQuotations,
        severity: 0,
        dueIn: 60,
      },
    ],
    requests: [
      {what: storiesText.thisYear.medicines.registerRequest, on: -10, dueOn: -3, deliveredOn: -1},
      {what: storiesText.thisYear.medicines.forecastRequest, on: 0, dueOn: 7, deliveredOn: null},
    ],
  },
  {
    year,
    begins: 5,
    of: 'today',
    until: 'programme-approved',
    agency: agencies.office,
    kit: 'disbursement',
    planned: 2,
    slots: [
      {who: 'auditor', from: 151, to: 190, days: 22, inYear: true},
      {who: 'chief', from: 151, to: 176, days: 15, inYear: true},
    ],
    findings: [],
  },
]
