// The content of the example's findings, without their responses and follow-up.
import type {DemoFinding} from './engagement-story.ts'
import {findingsText} from './texts/engagements.ts'

type EngagementFindingsPayload = Omit<DemoFinding, 'answer' | 'steps' | 'dueIn'>

export const lateDelivery: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.lateDelivery,
  severity: 1,
  damage: 186_000,
  toReturn: 186_000,
}

export const thinWall: EngagementFindingsPayload = {
  paper: 2,
  ...findingsText.thinWall,
  severity: 0,
  damage: 640_000,
  toReturn: 640_000,
}

export const siteDiary: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.siteDiary,
  severity: 2,
}

export const splitPurchase: EngagementFindingsPayload = {
  paper: 0,
  ...findingsText.splitPurchase,
  severity: 1,
}

export const nearExpiry: EngagementFindingsPayload = {
  paper: 2,
  ...findingsText.nearExpiry,
  severity: 2,
  damage: 84_500,
}

export const higherPrice: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.higherPrice,
  severity: 2,
}

export const overdueLoans: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.overdueLoans,
  severity: 1,
  toReturn: 214_000,
}

export const missingReceipts: EngagementFindingsPayload = {
  paper: 0,
  ...findingsText.missingReceipts,
  severity: 3,
}

export const paidTwice: EngagementFindingsPayload = {
  paper: 0,
  ...findingsText.paidTwice,
  severity: 1,
  damage: 45_000,
  toReturn: 45_000,
}

export const unsettled: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.unsettled,
  severity: 1,
  toReturn: 312_000,
}

export const repairs: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.repairs,
  severity: 3,
}
