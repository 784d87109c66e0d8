// The numbers of the law used for readiness. They come from the rules, or from the office where it has set its own.

export const lawNumbers = {
  charterMonths: {rule: 'comptroller-general/charter-reviewed-yearly', name: 'months'},
  ethicsMonths: {rule: 'comptroller-general/code-of-ethics-acknowledged', name: 'months'},
  planRiskMonths: {rule: 'comptroller-general/annual-plan-from-risk-assessment', name: 'months'},
  trainingHours: {rule: 'internal-auditors/auditor-training-hours', name: 'hours'},
  independenceMonths: {rule: 'internal-auditors/independence-confirmed-yearly', name: 'months'},
  selfAssessmentMonths: {rule: 'internal-auditors/internal-assessment-yearly', name: 'months'},
  reportedMonths: {rule: 'internal-auditors/assessment-results-reported', name: 'months'},
  externalYears: {rule: 'comptroller-general/external-assessment-every-five-years', name: 'years'},
} as const

/** The rules whose own last day decides whether something was in time. */
export const deadlineRules = {
  report: 'comptroller-general/audit-report-within-two-months',
  followUp: 'comptroller-general/finding-followed-up',
  serious: 'comptroller-general/serious-finding-reported-at-once',
}

export type LawNumber = keyof typeof lawNumbers
