import {field, type VersionedInput} from '#web'
import type {annualReportTextParts} from './annual-report.ts'

const part = (name: (typeof annualReportTextParts)[number], extras: {neededWhen?: string; help?: string} = {}) =>
  field.textarea(8000, {label: `annualReport.part.${name}`, optional: true, rows: 5, ...extras})

const needed = {neededWhen: 'annualReport.needed.submission'}

/** Adds last year's text to the part before it. The form shows that text as the checkbox's help. */
const lastYear = field.checkbox({label: 'annualReport.lastYear.take', help: 'annualReport.lastYear.text'})

export const annualReportTextFields = {
  overview: part('overview'),
  overviewOfLastYear: lastYear,
  mainFindings: part('mainFindings', {
    neededWhen: 'annualReport.needed.proposed',
    help: 'annualReport.help.mainFindings',
  }),
  significantRisks: part('significantRisks', needed),
  significantRisksOfLastYear: lastYear,
  fraudRisk: part('fraudRisk', needed),
  fraudRiskOfLastYear: lastYear,
  complaintSystem: part('complaintSystem', needed),
  complaintSystemOfLastYear: lastYear,
  financialControl: part('financialControl', needed),
  financialControlOfLastYear: lastYear,
  lawsuits: part('lawsuits', {...needed, help: 'annualReport.help.lawsuits'}),
  lawsuitsOfLastYear: lastYear,
}
export type AnnualReportTextInput = VersionedInput<typeof annualReportTextFields>
