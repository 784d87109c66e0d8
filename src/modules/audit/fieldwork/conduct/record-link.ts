// Builds labelled links to the records that serve as evidence of how the audit unit works.
import type {Translate} from '#core'
import {annualReportPath} from '../../follow-up/annual-report/annual-report.ts'
import {findingPath} from '../../follow-up/finding/finding.ts'
import {auditorPath, auditorsPath} from '../../planning/auditor/auditor.ts'
import {charterPath} from '../../planning/charter/audit-charter.ts'
import {longTermPlanPath} from '../../planning/long-term-plan/long-term-audit-plan.ts'
import {planPath} from '../../planning/plan/annual-audit-plan.ts'
import {riskPath} from '../../planning/risk/risk-assessment.ts'
import {engagementPath} from '../engagement/engagement.ts'
import {procedureLibraryPath} from '../programme/procedure-template.ts'

type Titled = {id: string; title: string}
type Named = {id: string; name: string}
type OfYear = {id: string; fiscalYear: number}

/** For each type of record, the fields needed to label it and link to it. */
export type QualityEvidenceRecords = {
  engagement: Titled
  finding: Titled
  auditor: Named
  unit: Named
  charter: {id: string; edition: number}
  plan: OfYear
  risk: OfYear
  annualReport: OfYear
  planItem: {id: string; planId: string; what: string}
  longTermPlan: {id: string; fromYear: number; toYear: number}
  procedure: {id: string; subject: string}
}

export type RecordLink = {label: string; href: string}

export const qualityEvidenceLinkBuilders: {
  [K in keyof QualityEvidenceRecords]: (row: QualityEvidenceRecords[K], t: Translate) => RecordLink
} = {
  engagement: ({id, title}) => ({label: title, href: engagementPath(id)}),
  finding: ({id, title}) => ({label: title, href: findingPath(id)}),
  auditor: ({id, name}) => ({label: name, href: auditorPath(id)}),
  unit: ({name}) => ({label: name, href: auditorsPath}),
  charter: ({id, edition}, t) => ({label: t('conduct.charter', {edition}), href: charterPath(id)}),
  plan: ({id, fiscalYear: year}, t) => ({label: t('conduct.plan', {year}), href: planPath(id)}),
  risk: ({fiscalYear: year}, t) => ({label: t('conduct.risk', {year}), href: `${riskPath}?year=${year}`}),
  annualReport: ({id, fiscalYear: year}, t) => ({
    label: t('conduct.annualReport', {year}),
    href: annualReportPath(id),
  }),
  planItem: ({planId, what}) => ({label: what, href: planPath(planId)}),
  longTermPlan: ({id, fromYear: from, toYear: to}, t) => ({
    label: t('conduct.longTermPlan', {from, to}),
    href: longTermPlanPath(id),
  }),
  procedure: ({subject}) => ({label: subject, href: procedureLibraryPath}),
}
