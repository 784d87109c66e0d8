// The content of the example's findings, without their responses and follow-up.
import type {DemoFinding} from './engagement-story.ts'
import {findingsText} from './texts/engagements.ts'

type EngagementFindingsPayload = Omit<DemoFinding, 'answer' | 'steps' | 'dueIn'>

export const lateDeliveryFinding: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.lateDelivery,
  severity: 1,
  damage: 186_000,
  toReturn: 186_000,
}

export const thinWallFinding: EngagementFindingsPayload = {
  paper: 2,
  ...findingsText.thinWall,
  severity: 0,
  damage: 640_000,
  toReturn: 640_000,
}

export const siteDiaryFinding: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.siteDiary,
  severity: 2,
}

export const splitPurchaseFinding: EngagementFindingsPayload = {
  paper: 0,
  ...findingsText.splitPurchase,
  severity: 1,
}

export const medicineNearExpiryFinding: EngagementFindingsPayload = {
  paper: 2,
  ...findingsText.nearExpiry,
  severity: 2,
  damage: 84_500,
}

export const higherPriceFinding: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.higherPrice,
  severity: 2,
}

export const overdueLoansFinding: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.overdueLoans,
  severity: 1,
  toReturn: 214_000,
}

export const missingReceiptsFinding: EngagementFindingsPayload = {
  paper: 0,
  ...findingsText.missingReceipts,
  severity: 3,
}

export const duplicatePaymentFinding: EngagementFindingsPayload = {
  paper: 0,
  ...findingsText.paidTwice,
  severity: 1,
  damage: 45_000,
  toReturn: 45_000,
}

export const unsettledAdvancesFinding: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.unsettled,
  severity: 1,
  toReturn: 312_000,
}

export const vehicleRepairsFinding: EngagementFindingsPayload = {
  paper: 1,
  ...findingsText.repairs,
  severity: 3,
}
