// Example work programmes for construction and medicine.
import type {DemoWorkProgramme} from './engagement-kit.ts'
import {programmesText as text} from './texts/index.ts'

export const contract: DemoWorkProgramme = {
  ...text.contract,
  procedures: [
    text.contract.procedures.procurement,
    {...text.contract.procedures.penalties, drawn: [8, 24]},
    text.contract.procedures.quantities,
  ],
}

export const medicine: DemoWorkProgramme = {
  ...text.medicine,
  procedures: [
    {...text.medicine.procedures.method, drawn: [20, 180]},
    text.medicine.procedures.prices,
    {...text.medicine.procedures.stock, drawn: [30, 420]},
  ],
}
