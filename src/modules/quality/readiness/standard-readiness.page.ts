// The page that shows the audit unit's readiness for one standard, with the conforming and non-conforming records.

import {can, type Translate} from '#core'
import type {FileView} from '#services/files'
import type {Day} from '#thai'
import type {PageViewerContext} from '#web'
import {assessmentsPath} from '../assessment/assessment.ts'
import {evidenceWithdrawalPath, newEvidencePath} from '../evidence/evidence.ts'
import type {StandardEvidenceTable} from '../evidence/tables.ts'
import {qualityPath} from '../quality-tabs.ts'
import {requireStandardsEdition, type Standard, type StandardsEdition, standardPath} from '../standard/standard.ts'
import {buildConformanceRecordLinks} from './collected-records.page.ts'
import type {ConformanceRecords} from './collector.ts'
import {conformanceChecksStandardsEdition} from './collectors.ts'
import {type ReadinessParams, readinessPath} from './params.ts'
import {formatReadinessPercent, listEquivalentStandardsReadiness, requiredEvidenceText} from './readiness.page.ts'
import {
  type ReadinessByStandard,
  type ScoredConformanceCheck,
  type StandardReadiness,
  standardReadinessPercent,
} from './readiness.ts'

export type StandardPageData = {
  asked: ReadinessParams
  edition: StandardsEdition
  standard: Standard
  /** The readiness on several dates, earliest first. The last entry is for the requested date. */
  past: [Day, ReadinessByStandard][]
  unitId: string
  /** The evidence for the standards shown, including what was withdrawn. */
  evidence: StandardEvidenceTable[]
  files: Map<string, FileView[]>
}

/** Builds the page `/audit/quality/standards/:code`. */
export function standardPage(read: StandardPageData, reader: PageViewerContext) {
  const {asked: params, standard, past} = read
  const {lang, t, today} = reader
  const readiness = past.at(-1)?.[1] ?? new Map()
  const percent = standardReadinessPercent(readiness, standard)
  const compared = read.edition.comparedWith === null ? null : requireStandardsEdition(read.edition.comparedWith)
  return {
    title: `${standard.code} ${standard[lang]}`,
    crumbs: [
      {label: t('quality.nav'), href: readinessPath(qualityPath, params, today)},
      {label: standard.code, href: null},
    ],
    lead:
      percent === null
        ? t('readiness.standardNothing', {day: params.day})
        : t('readiness.standardLead', {day: params.day, percent: Math.floor(percent)}),
    standards: listEquivalentStandardsReadiness(readiness, standard).map((each) =>
      buildStandardSection(each, read, reader),
    ),
    history: past.map(([day, of]) => ({
      label: t('readiness.shortDay', {day}),
      href: null,
      value: formatReadinessPercent(standardReadinessPercent(of, standard), t),
      width: String(Math.floor(standardReadinessPercent(of, standard) ?? 0)),
    })),
    practices: standard.practices.filter(({code}) => code !== standard.code).map((each) => ({text: each[lang]})),
    crosswalk: compared && {
      title: t('readiness.crosswalk', {name: compared.name[lang]}),
      standards: compared.standards
        .filter(({code}) => standard.crosswalk.includes(code))
        .map((each) => ({
          label: `${each.code} ${each[lang]}`,
          href: readinessPath(standardPath(each.code), params, today, {edition: compared.edition}),
        })),
    },
  }
}

function buildStandardSection(
  {code, seen, percent, asks}: StandardReadiness,
  read: StandardPageData,
  {ability, lang, t}: PageViewerContext,
) {
  const own = requireStandardsEdition(conformanceChecksStandardsEdition).standards.find((each) => each.code === code)
  const mayAdd = can(ability, 'add', 'StandardEvidence', {unitId: read.unitId})
  return {
    code,
    name: own ? own[lang] : code,
    percent: formatReadinessPercent(percent, t),
    asks: asks ? requiredEvidenceText(code, t) : null,
    sights: seen.map((each) => buildCollectorSection(each, t)),
    add: mayAdd ? newEvidencePath(code) : null,
    evidence: read.evidence
      .filter(({standard}) => standard === code)
      .map((row) => evidenceRow(row, read.files.get(row.id) ?? [], mayAdd, t)),
  }
}

function buildCollectorSection({collector, sight, percent}: ScoredConformanceCheck, t: Translate) {
  const all = sight.shows.length + sight.against.length
  return {
    name: t(`readiness.collector.${collector}`),
    tone: percent === null ? 'neutral' : percent === 100 ? 'good' : 'attention',
    counted:
      all > 0
        ? t('readiness.counted', {count: sight.shows.length, of: all})
        : t(sight.missing ? 'readiness.missing' : 'readiness.nothingYet'),
    place: sight.missing ? creationPaths[sight.kind] : null,
    against: buildConformanceRecordLinks(sight, sight.against, t),
    shows: buildConformanceRecordLinks(sight, sight.shows, t),
  }
}

/** For each record type, the page to link to when the audit unit lacks a record that a standard requires. */
const creationPaths: Record<keyof ConformanceRecords, string> = {
  engagement: '/audit/engagements',
  finding: '/audit/findings',
  auditor: '/audit/auditors',
  unit: '/audit/auditors',
  charter: '/audit/charter',
  plan: '/audit/plans',
  planItem: '/audit/plans',
  risk: '/audit/risk',
  annualReport: '/audit/annual-reports',
  longTermPlan: '/audit/long-term-plans',
  procedure: '/audit/procedures',
  assessment: assessmentsPath,
}

function evidenceRow(row: StandardEvidenceTable, files: FileView[], mayWithdraw: boolean, t: Translate) {
  const {id, conforms, words: text, fromDay: from, toDay: to, withdrawnOn} = row
  return {
    badge: {
      tone: withdrawnOn ? 'neutral' : conforms ? 'good' : 'attention',
      label: t(`readiness.conforms.${conforms ? 'yes' : 'no'}`),
    },
    words: text,
    when: `${to === null ? t('readiness.evidence.since', {from}) : t('readiness.evidence.until', {from, to})} · ${t('readiness.evidence.addedBy', {name: row.recordedByName})}`,
    files,
    withdrawn: withdrawnOn
      ? t('readiness.evidence.withdrawn', {
          day: withdrawnOn,
          name: row.withdrawnByName ?? '',
          reason: row.withdrawnReason ?? '',
        })
      : null,
    withdraw: mayWithdraw && !withdrawnOn ? evidenceWithdrawalPath(id) : null,
  }
}
