// Engagements of the past two years, most of them closed.
import {agencies} from './audited-agencies.ts'
import * as f from './engagement-findings.ts'
import type {DemoEngagement} from './engagement-story.ts'
import {storiesText} from './texts/engagements.ts'

const agree = (action: string) => ({stance: 'agree' as const, action})
const remediationSteps = (text: string, from: number, returned?: number) => [
  {on: from, does: 'progress' as const, words: text, percent: 100},
  {on: from + 12, does: 'verified' as const, words: storiesText.remedyVerified, ...(returned ? {returned} : {})},
  {on: from + 14, does: 'close' as const, words: storiesText.remedyClosed},
]

/**
 * Returns the example engagements of the past two years.
 * @param year the current fiscal year
 */
export const pastYearEngagements = (year: number): DemoEngagement[] => [
  {
    year: year - 2,
    begins: 35,
    of: 'year',
    until: 'closed',
    agency: agencies.works,
    kit: 'contract',
    passed: 2,
    planned: 0,
    closesOn: 190,
    conclusion: storiesText.twoYearsAgo.embankment.conclusion,
    rating: 'พอใช้',
    order: storiesText.twoYearsAgo.embankment.order,
    findings: [
      {
        ...f.lateDeliveryFinding,
        dueIn: 90,
        answer: agree(storiesText.twoYearsAgo.embankment.penaltyAction),
        steps: remediationSteps(storiesText.twoYearsAgo.embankment.penaltyPaid, 95, 186_000),
      },
      {
        ...f.siteDiaryFinding,
        dueIn: 60,
        answer: agree(storiesText.twoYearsAgo.embankment.diaryAction),
        steps: remediationSteps(storiesText.twoYearsAgo.embankment.diaryReviewed, 70),
      },
    ],
  },
  {
    year: year - 2,
    begins: 96,
    of: 'year',
    until: 'closed',
    agency: agencies.health,
    kit: 'medicine',
    planned: 1,
    closesOn: 185,
    conclusion: storiesText.twoYearsAgo.medicines.conclusion,
    rating: 'ดี',
    findings: [
      {
        ...f.medicineNearExpiryFinding,
        dueIn: 75,
        answer: agree(storiesText.twoYearsAgo.medicines.action),
        steps: remediationSteps(storiesText.twoYearsAgo.medicines.exchanged, 80),
      },
    ],
  },
  {
    year: year - 2,
    begins: 155,
    of: 'year',
    until: 'closed',
    agency: agencies.office,
    kit: 'disbursement',
    planned: 2,
    closesOn: 175,
    conclusion: storiesText.twoYearsAgo.disbursement.conclusion,
    rating: 'พอใช้',
    findings: [
      {
        ...f.overdueLoansFinding,
        dueIn: 60,
        answer: agree(storiesText.twoYearsAgo.disbursement.action),
        steps: remediationSteps(storiesText.twoYearsAgo.disbursement.settled, 85, 214_000),
      },
    ],
  },
  {
    year: year - 2,
    begins: 216,
    of: 'year',
    until: 'follow-up',
    agency: agencies.disaster,
    kit: 'advances',
    planned: 3,
    conclusion: storiesText.twoYearsAgo.relief.conclusion,
    rating: 'ต้องปรับปรุงโดยเร็ว',
    order: storiesText.twoYearsAgo.relief.order,
    findings: [
      {
        ...f.duplicatePaymentFinding,
        dueIn: 90,
        answer: agree(storiesText.twoYearsAgo.relief.recoveryAction),
        steps: [
          {on: 100, does: 'progress', words: storiesText.twoYearsAgo.relief.partlyRecovered, percent: 65},
          {on: 150, does: 'seen', words: storiesText.twoYearsAgo.relief.receiptsSeen, returned: 30_000},
        ],
      },
      {
        ...f.unsettledAdvancesFinding,
        dueIn: 120,
        answer: {
          stance: 'in-part',
          action: storiesText.twoYearsAgo.relief.vouchersAction,
          reasons: storiesText.twoYearsAgo.relief.vouchersReasons,
        },
        steps: [
          {on: 130, does: 'progress', words: storiesText.twoYearsAgo.relief.partlySettled, percent: 35},
          {on: 300, does: 'seen', words: storiesText.twoYearsAgo.relief.stillOutstanding, returned: 98_000},
        ],
      },
    ],
  },
  {
    year: year - 2,
    begins: 280,
    of: 'year',
    until: 'closed',
    agency: agencies.interior,
    kit: 'vehicles',
    planned: 6,
    closesOn: 170,
    conclusion: storiesText.twoYearsAgo.vehicles.conclusion,
    rating: 'ดี',
    findings: [
      {
        ...f.vehicleRepairsFinding,
        dueIn: 90,
        steps: [
          {on: 100, does: 'verified', words: storiesText.twoYearsAgo.vehicles.verified},
          {on: 104, does: 'close', words: storiesText.twoYearsAgo.vehicles.closed},
        ],
      },
    ],
  },
  {
    year: year - 1,
    begins: 35,
    of: 'year',
    until: 'follow-up',
    agency: agencies.works,
    kit: 'contract',
    passed: 1,
    planned: 0,
    conclusion: storiesText.lastYear.embankment.conclusion,
    rating: 'ต้องปรับปรุงโดยเร็ว',
    order: storiesText.lastYear.embankment.order,
    findings: [
      {
        ...f.thinWallFinding,
        dueIn: 400,
        answer: agree(storiesText.lastYear.embankment.repairAction),
        steps: [
          {on: 120, does: 'progress', words: storiesText.lastYear.embankment.partlyRepaired, percent: 50},
          {on: 160, does: 'seen', words: storiesText.lastYear.embankment.repairSeen, returned: 320_000},
          {on: 385, does: 'extension', words: storiesText.lastYear.embankment.extension},
        ],
      },
      {
        ...f.siteDiaryFinding,
        paper: 2,
        title: storiesText.lastYear.embankment.formTitle,
        ...storiesText.lastYear.embankment.formFinding,
        severity: 3,
        dueIn: 60,
        answer: agree(storiesText.lastYear.embankment.formAction),
        steps: remediationSteps(storiesText.lastYear.embankment.formInUse, 70),
      },
    ],
  },
  {
    year: year - 1,
    begins: 96,
    of: 'year',
    until: 'follow-up',
    agency: agencies.health,
    kit: 'medicine',
    planned: 1,
    conclusion: storiesText.lastYear.medicines.conclusion,
    rating: 'ควรปรับปรุง',
    order: storiesText.lastYear.medicines.order,
    findings: [
      {
        ...f.splitPurchaseFinding,
        dueIn: 120,
        answer: agree(storiesText.lastYear.medicines.planAction),
        steps: [
          {on: 100, does: 'progress', words: storiesText.lastYear.medicines.planDrafted, percent: 70},
          {on: 318, does: 'progress', words: storiesText.lastYear.medicines.planInUse, percent: 100},
        ],
      },
      {
        ...f.medicineNearExpiryFinding,
        title: storiesText.lastYear.medicines.expiryTitle,
        dueIn: 75,
        answer: agree(storiesText.lastYear.medicines.expiryAction),
        steps: [
          ...remediationSteps(storiesText.lastYear.medicines.warningsSetUp, 80),
          {on: 240, does: 'reopen', words: storiesText.lastYear.medicines.expiryReopened},
        ],
      },
      {
        ...f.higherPriceFinding,
        dueIn: 90,
        answer: {stance: 'disagree', action: null, reasons: storiesText.lastYear.medicines.priceReasons},
      },
    ],
  },
  {
    year: year - 1,
    begins: 155,
    of: 'year',
    until: 'closed',
    agency: agencies.office,
    kit: 'disbursement',
    planned: 2,
    closesOn: 200,
    conclusion: storiesText.lastYear.disbursement.conclusion,
    rating: 'ดี',
    findings: [
      {
        ...f.missingReceiptsFinding,
        dueIn: 60,
        answer: agree(storiesText.lastYear.disbursement.action),
        steps: remediationSteps(storiesText.lastYear.disbursement.received, 70),
      },
    ],
  },
  {
    year: year - 1,
    begins: 216,
    of: 'year',
    until: 'cancelled',
    agency: agencies.disaster,
    kit: 'advances',
    planned: 3,
    cancelled: storiesText.lastYear.relief.cancelled,
    findings: [],
  },
]
