import {field, type Versioned} from '#web'
import type {typedParts} from './annual-report.ts'

const part = (name: (typeof typedParts)[number]) =>
  field.textarea(8000, {label: `annualReport.part.${name}`, optional: true, rows: 5})

export const textFields = {
  overview: part('overview'),
  significantRisks: part('significantRisks'),
  fraudRisk: part('fraudRisk'),
  complaintSystem: part('complaintSystem'),
  financialControl: part('financialControl'),
  lawsuits: part('lawsuits'),
}
export type AnnualReportText = Versioned<typeof textFields>
