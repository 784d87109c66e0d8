// Example work programmes for engagements outside the plan.
import type {DemoWorkProgramme} from './engagement-kit.ts'
import {programmesText as text} from './texts/index.ts'

export const cash: DemoWorkProgramme = {
  ...text.cash,
  procedures: [
    {...text.cash.procedures.dailyBalance, drawn: [15, 120]},
    {...text.cash.procedures.remittance, drawn: [25, 260]},
  ],
}

export const event: DemoWorkProgramme = {
  ...text.event,
  procedures: [text.event.procedures.competition, text.event.procedures.acceptance],
}

export const assets: DemoWorkProgramme = {
  ...text.assets,
  procedures: [text.assets.procedures.inventoryReport, text.assets.procedures.existence],
}

export const fund: DemoWorkProgramme = {...text.fund, procedures: []}
