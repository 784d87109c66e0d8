// Example work programmes for payments, advances and vehicles.
import type {DemoWorkProgramme} from './engagement-kit.ts'
import {programmesText as text} from './texts/index.ts'

export const disbursement: DemoWorkProgramme = {
  ...text.disbursement,
  procedures: [
    {...text.disbursement.procedures.vouchers, drawn: [25, 320]},
    text.disbursement.procedures.cashAdvances,
    text.disbursement.procedures.progress,
  ],
}

export const advances: DemoWorkProgramme = {
  ...text.advances,
  procedures: [{...text.advances.procedures.eligibility, drawn: [40, 640]}, text.advances.procedures.settlement],
}

export const vehicles: DemoWorkProgramme = {
  ...text.vehicles,
  procedures: [{...text.vehicles.procedures.logbooks, drawn: [20, 210]}, text.vehicles.procedures.maintenance],
}
