// Example engagements ordered outside the plan: audits of the treasury office (whose staff have demo accounts), a
// consulting engagement, and an audit after a complaint.
import type {DemoEngagement, DemoFinding} from './engagement-story.ts'
import {findingsText, storiesText} from './texts/engagements.ts'

/** The content of a finding, without its response and follow-up. */
type FindingContent = Omit<DemoFinding, 'answer' | 'steps' | 'dueIn'>

const lateRemittance: FindingContent = {
  paper: 1,
  ...findingsText.lateRemittance,
  category: 'finance',
  severity: 1,
}

const unsignedReports: FindingContent = {
  paper: 0,
  ...findingsText.unsignedReports,
  category: 'control',
  severity: 2,
}

const keyHolders: FindingContent = {
  paper: 0,
  ...findingsText.keyHolders,
  category: 'control',
  severity: 2,
}

const narrowTerms: FindingContent = {
  paper: 0,
  ...findingsText.narrowTerms,
  category: 'procurement',
  severity: 1,
}

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'

/**
 * Returns the example engagements ordered outside the plan.
 * @param year the current fiscal year
 */
export const specialOrderEngagements = (year: number): DemoEngagement[] => [
  {
    year: year - 1,
    begins: 190,
    of: 'year',
    until: 'follow-up',
    agency: treasury,
    // The follow-up visit, in October of the next fiscal year.
    slots: [{who: 'auditor', from: 180, to: 201, days: 12, scheduledOn: 170}],
    kit: 'cash',
    ordered: {
      ...storiesText.ordered.cash.opening,
      kind: 'financial',
      letter: 'มห 0017/1187',
      days: 20,
    },
    conclusion: storiesText.ordered.cash.conclusion,
    rating: 'พอใช้',
    order: storiesText.ordered.cash.order,
    findings: [
      {
        ...lateRemittance,
        dueIn: 110,
        answer: {stance: 'agree', action: storiesText.ordered.cash.coverAction},
        steps: [{on: 90, does: 'progress', words: storiesText.ordered.cash.coverAppointed, percent: 60}],
      },
      {
        ...unsignedReports,
        dueIn: 280,
        answer: {stance: 'agree', action: storiesText.ordered.cash.reservesAction},
        steps: [
          {on: 80, does: 'progress', words: storiesText.ordered.cash.orderDrafted, percent: 40},
          {on: 150, does: 'seen', words: storiesText.ordered.cash.signatureMissing},
        ],
      },
      {
        ...keyHolders,
        dueIn: 70,
        answer: {stance: 'agree', action: storiesText.ordered.cash.handoverAction},
        steps: [
          {on: 75, does: 'progress', words: storiesText.ordered.cash.handoverRecorded, percent: 100},
          {on: 90, does: 'verified', words: storiesText.ordered.cash.handoverVerified},
          {on: 92, does: 'close', words: storiesText.ordered.cash.handoverClosed},
        ],
      },
    ],
  },
  {
    year: year - 1,
    begins: 120,
    of: 'year',
    until: 'closed',
    agency: 'สำนักงานพัฒนาชุมชนจังหวัดมุกดาหาร',
    kit: 'fund',
    ordered: {
      ...storiesText.ordered.womensFund.opening,
      kind: 'consulting',
      letter: 'มห 0019/214',
      days: 10,
    },
    closesOn: 100,
    conclusion: storiesText.ordered.womensFund.advice,
    findings: [],
  },
  {
    year,
    begins: -50,
    of: 'today',
    until: 'response',
    agency: treasury,
    slots: [
      {who: 'chief', from: 0, to: 22, days: 12},
      {who: 'auditor', from: 12, to: 22, days: 6},
    ],
    kit: 'cash',
    ordered: {
      ...storiesText.ordered.electronicReceipts.opening,
      kind: 'compliance',
      letter: 'มห 0017/4021',
      days: 18,
    },
    requests: [
      {what: storiesText.ordered.electronicReceipts.usersRequest, on: -10, dueOn: 0, deliveredOn: -1},
      {what: storiesText.ordered.electronicReceipts.reportsRequest, on: 6, dueOn: 12, deliveredOn: 15},
      {what: storiesText.ordered.electronicReceipts.reconciliationRequest, on: 42, dueOn: 55, deliveredOn: null},
    ],
    findings: [
      {
        ...lateRemittance,
        ...findingsText.unreconciledPayments,
        dueIn: 60,
      },
      {
        ...unsignedReports,
        ...findingsText.outdatedAccess,
        category: 'systems',
        dueIn: 45,
        answer: {stance: 'agree', action: storiesText.ordered.electronicReceipts.accessAction, waits: true},
      },
      {
        ...keyHolders,
        ...findingsText.cancelledReceipts,
        category: 'systems',
        severity: 3,
        dueIn: 45,
        answer: {stance: 'agree', action: storiesText.ordered.electronicReceipts.cancellationAction},
      },
    ],
  },
  {
    year,
    begins: -33,
    of: 'today',
    until: 'draft-report',
    agency: 'สำนักงานวัฒนธรรมจังหวัดมุกดาหาร',
    slots: [
      {who: 'chief', from: 8, to: 24, days: 7},
      {who: 'auditor', from: 8, to: 20, days: 8},
    ],
    kit: 'event',
    ordered: {
      ...storiesText.ordered.boatFestival,
      kind: 'special',
      letter: 'มห 0017/4188',
      days: 15,
    },
    findings: [{...narrowTerms, dueIn: 75}],
  },
  {
    year,
    begins: 8,
    of: 'today',
    until: 'notified',
    agency: 'ที่ทำการปกครองอำเภอดอนตาล',
    slots: [
      {who: 'second', from: 305, to: 344, days: 20, inYear: true},
      {who: 'auditor', from: 326, to: 358, days: 15, inYear: true},
    ],
    kit: 'assets',
    ordered: {
      ...storiesText.ordered.inventoryCheck,
      kind: 'compliance',
      letter: 'มห 0017/4302',
      days: 36,
    },
    findings: [],
  },
  {
    year,
    begins: 22,
    of: 'today',
    until: 'planned',
    agency: 'สำนักงานเกษตรและสหกรณ์จังหวัดมุกดาหาร',
    slots: [
      {who: 'second', from: 217, to: 267, days: 25, inYear: true},
      {who: 'chief', from: 256, to: 288, days: 14, inYear: true},
    ],
    kit: 'vehicles',
    ordered: {
      ...storiesText.ordered.vehicles,
      kind: 'management',
      letter: 'มห 0017/4377',
      days: 40,
    },
    findings: [],
  },
]
