// Links to the records that show how the unit works, with their names.
import type {Translate} from '#core'
import {annualReportAddress} from '../annual-report/annual-report.ts'
import {auditorAddress, auditorsAddress} from '../auditor/auditor.ts'
import {charterAddress} from '../charter/audit-charter.ts'
import {engagementAddress} from '../engagement/engagement.ts'
import {findingAddress} from '../finding/finding.ts'
import {longTermPlanAddress} from '../long-term-plan/long-term-audit-plan.ts'
import {planAddress} from '../plan/annual-audit-plan.ts'
import {libraryAddress} from '../programme/procedure-template.ts'
import {riskAddress} from '../risk/risk-assessment.ts'

type Titled = {id: string; title: string}
type Named = {id: string; name: string}
type OfYear = {id: string; fiscalYear: number}

/** The name of each kind of record. */
export type ConductRecords = {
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

export const recordLinks: {[K in keyof ConductRecords]: (row: ConductRecords[K], t: Translate) => RecordLink} = {
  engagement: ({id, title}) => ({label: title, href: engagementAddress(id)}),
  finding: ({id, title}) => ({label: title, href: findingAddress(id)}),
  auditor: ({id, name}) => ({label: name, href: auditorAddress(id)}),
  unit: ({name}) => ({label: name, href: auditorsAddress}),
  charter: ({id, edition}, t) => ({label: t('conduct.charter', {edition}), href: charterAddress(id)}),
  plan: ({id, fiscalYear: year}, t) => ({label: t('conduct.plan', {year}), href: planAddress(id)}),
  risk: ({fiscalYear: year}, t) => ({label: t('conduct.risk', {year}), href: `${riskAddress}?year=${year}`}),
  annualReport: ({id, fiscalYear: year}, t) => ({
    label: t('conduct.annualReport', {year}),
    href: annualReportAddress(id),
  }),
  planItem: ({planId, what}) => ({label: what, href: planAddress(planId)}),
  longTermPlan: ({id, fromYear: from, toYear: to}, t) => ({
    label: t('conduct.longTermPlan', {from, to}),
    href: longTermPlanAddress(id),
  }),
  procedure: ({subject}) => ({label: subject, href: libraryAddress}),
}
