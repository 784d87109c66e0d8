// The paths, record types and constants shared by the internal control report, the agencies' assessments and the risk
// plan.
import type {ApprovalRouteTemplate} from '#services/approvals'
import type {ControlComponents} from './tables.ts'

export const controlPath = '/duties/control'
export const assessmentsPath = `${controlPath}/assessments`
export const plannedRisksPath = `${controlPath}/risks`
export const reportPath = (id: string): string => `${controlPath}/reports/${id}`
export const assessmentPath = (id: string): string => `${assessmentsPath}/${id}`
export const riskPlanPath = (id: string): string => `${controlPath}/plans/${id}`

export const reportSubject = 'ControlReport'
export const assessmentSubject = 'ControlAssessment'
export const reviewSubject = 'ControlReview'
export const riskPlanSubject = 'RiskPlan'

export const controlApprovalTypes = {
  certificate: 'control-certificate',
  plan: 'risk-plan',
  results: 'risk-report',
} as const

export const internalControlComponents = [
  'environment',
  'riskAssessment',
  'activities',
  'information',
  'monitoring',
] as const
export const controlComponentsWithConclusion = [
  ...internalControlComponents,
  'conclusion',
] as const satisfies (keyof ControlComponents)[]

export const mapControlComponents = <T>(of: (name: keyof ControlComponents) => T) =>
  Object.fromEntries(controlComponentsWithConclusion.map((name) => [name, of(name)])) as Record<
    keyof ControlComponents,
    T
  >

export const improvementProgressStatuses = ['done', 'under-way', 'not-begun'] as const

/** The maximum number of rows in an agency's assessment (ปค.5), and of risks in a plan. */
export const maxControlRows = 100

export const governorApprovalRoutes = (
  kind: 'signature' | 'decision',
): [ApprovalRouteTemplate, ...ApprovalRouteTemplate[]] => [
  {id: 'governor', label: 'control.route.governor', steps: [{office: 'governor', kind}]},
  {
    id: 'line',
    label: 'control.route.line',
    steps: [
      {office: 'head-of-office', kind: 'opinion'},
      {office: 'deputy-governor', kind: 'opinion'},
      {office: 'governor', kind},
    ],
  },
]

export const controlRuleIds = {
  report: 'comptroller-general/internal-control-report-in-90-days',
  plan: 'comptroller-general/risk-plan-yearly',
}
