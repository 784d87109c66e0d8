// Example work programmes for engagements outside the plan.
import type {Kit} from './engagement-kit.ts'
import {programmesText as text} from './texts/index.ts'

export const cash: Kit = {
  ...text.cash,
  procedures: [
    {...text.cash.procedures.dailyBalance, drawn: [15, 120]},
    {...text.cash.procedures.remittance, drawn: [25, 260]},
  ],
}

export const event: Kit = {
  ...text.event,
  procedures: [text.event.procedures.competition, text.event.procedures.acceptance],
}

export const assets: Kit = {
  ...text.assets,
  procedures: [text.assets.procedures.inventoryReport, text.assets.procedures.existence],
}

export const fund: Kit = {...text.fund, procedures: []}
