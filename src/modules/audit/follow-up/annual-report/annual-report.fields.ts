import {field, type VersionedInput} from '#web'
import type {annualReportTextParts} from './annual-report.ts'

const part = (name: (typeof annualReportTextParts)[number]) =>
  field.textarea(8000, {label: `annualReport.part.${name}`, optional: true, rows: 5})

export const annualReportTextFields = {
  overview: part('overview'),
  significantRisks: part('significantRisks'),
  fraudRisk: part('fraudRisk'),
  complaintSystem: part('complaintSystem'),
  financialControl: part('financialControl'),
  lawsuits: part('lawsuits'),
}
export type AnnualReportTextInput = VersionedInput<typeof annualReportTextFields>
