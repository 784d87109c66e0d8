import type {Translate} from '#core'

export const compliancePaths = {
  overview: '/compliance',
  results: '/compliance/results',
  rules: '/compliance/rules',
  toRead: '/compliance/rules/to-read',
  forecast: '/compliance/forecast',
  lookBack: '/compliance/look-back',
  changes: '/compliance/rule-changes',
  change: (id: string) => `/compliance/rule-changes/${id}`,
  year: (year: number) => `/compliance/years/${year}`,
  result: (id: string) => `/compliance/results/${id}`,
  resultForm: (id: string) => `/compliance/results/${id}?open=form`,
  beforeRecords: (id: string) => `/compliance/results/${id}/before-records`,
  rule: (id: string) => `/compliance/rules/${id}`,
  parameter: (rule: string, name: string) => `/compliance/rules/${rule}/parameters/${name}`,
}

/** The breadcrumbs of a page directly below the overview. */
export const complianceCrumbs = (label: string, t: Translate, href: string | null = null) => [
  {label: t('compliance.title'), href: compliancePaths.overview},
  {label, href},
]
