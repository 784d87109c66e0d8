// The content of the example's findings, without their responses and follow-up.
import type {DemoFinding} from './engagement-story.ts'
import {findingsText} from './texts/engagements.ts'

type EngagementFindingsPayload = Omit<DemoFinding, 'answer' | 'steps' | 'dueIn'>

export const lateDeliveryFinding: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.lateDelivery,
  category: 'procurement',
  severity: 1,
  damage: 186_000,
  toReturn: 186_000,
}

export const thinWallFinding: EngagementFindingsPayload = {
  paper: 2,
  ...findingsText.thinWall,
  category: 'projects',
  severity: 0,
  damage: 640_000,
  toReturn: 640_000,
}

export const siteDiaryFinding: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.siteDiary,
  category: 'projects',
  severity: 2,
}

export const splitPurchaseFinding: EngagementFindingsPayload = {
  paper: 0,
  ...findingsText.splitPurchase,
  category: 'procurement',
  severity: 1,
}

export const medicineNearExpiryFinding: EngagementFindingsPayload = {
  paper: 2,
  ...findingsText.nearExpiry,
  category: 'procurement',
  severity: 2,
  damage: 84_500,
}

export const higherPriceFinding: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.higherPrice,
  category: 'procurement',
  severity: 2,
}

export const overdueLoansFinding: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.overdueLoans,
  category: 'finance',
  severity: 1,
  toReturn: 214_000,
}

export const missingReceiptsFinding: EngagementFindingsPayload = {
  paper: 0,
  ...findingsText.missingReceipts,
  category: 'finance',
  severity: 3,
}

export const duplicatePaymentFinding: EngagementFindingsPayload = {
  paper: 0,
  ...findingsText.paidTwice,
  category: 'finance',
  severity: 1,
  damage: 45_000,
  toReturn: 45_000,
}

export const unsettledAdvancesFinding: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.unsettled,
  category: 'finance',
  severity: 1,
  toReturn: 312_000,
}

export const vehicleRepairsFinding: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.repairs,
  category: 'control',
  severity: 3,
}
