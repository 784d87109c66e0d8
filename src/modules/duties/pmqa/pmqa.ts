// The province's self-assessment under PMQA 4.0. Each duty year has one assessment, with an answer for every checklist
// item.

import type {Json} from '#lib'
import type {Day} from '#thai'
import {dutyItemPath, dutyPath} from '../duty.ts'

/** The text sections of the organisation profile (ลักษณะสำคัญขององค์การ). Staff counts are stored separately. */
export const pmqaProfileParts = [
  'mission',
  'products',
  'assets',
  'laws',
  'structure',
  'clients',
  'partners',
  'competition',
  'challenges',
  'improving',
] as const
export type PmqaProfile = Record<(typeof pmqaProfileParts)[number], string | null>

export const pmqaAnswerParts = ['approach', 'deployment', 'outcome'] as const
export type PmqaAnswerTexts = Record<(typeof pmqaAnswerParts)[number], string | null>

/**
 * The stages of an assessment, in order. `reviewed` awaits the governor's approval. `plan-running` is never stored: it
 * means `assessed` with an improvement plan.
 */
export const pmqaStages = [
  'profile',
  'drafting',
  'reviewed',
  'approved',
  'submitted',
  'assessed',
  'plan-running',
] as const
export type PmqaStage = (typeof pmqaStages)[number]

export const hasReachedPmqaStage = (stage: PmqaStage, minStage: PmqaStage): boolean =>
  pmqaStages.indexOf(stage) >= pmqaStages.indexOf(minStage)

declare module '#core' {
  interface Database {
    pmqaAssessment: PmqaAssessmentTable
    pmqaAnswer: PmqaAnswerTable
  }
}

type YearRowColumns = {
  id: string
  dutyId: string
  unitId: string
  recordedAt: string
  recordedByName: string
  version: number
}

export type PmqaAssessmentTable = YearRowColumns &
  PmqaProfile & {
    state: PmqaStage
    /** The staff counts (`PmqaStaffCount[]`) as of the profile's last update, as JSON. */
    staff: Json<PmqaStaffCount[]>
    profileUpdatedOn: Day | null
    reviewedOn: Day | null
    /**
     * The `PmqaScoringData` frozen at the review, as JSON. Later changes to the evidence or checklist do not affect it.
     */
    marks: string | null
    approvedOn: Day | null
    submittedOn: Day | null
    /** The date on which the assessment was first submitted. Set only if it was amended afterwards. */
    firstSubmittedOn: Day | null
    assessedOn: Day | null
    /** The item scores that the assessor changed, as a JSON map from item code to hundredths. */
    assessorScores: Json<Record<string, number>> | null
    /** The hand-entered totals (`ManualPmqaTotals`) of the self-assessment and of the assessor, as JSON. */
    ownTotals: string | null
    assessorTotals: string | null
    assessorNote: string | null
    /** The indicator of the province's agreement to which the score was reported. */
    indicatorId: string | null
  }

export type PmqaAnswerTable = YearRowColumns &
  PmqaAnswerTexts & {
    itemId: string
    /** The sections of the organisation profile that this answer relates to, as a JSON list. */
    ties: Json<(keyof PmqaProfile)[]>
    /** The check points claimed as met (`EvidenceIdByCheckPoint`), as JSON. */
    claims: Json<EvidenceIdByCheckPoint>
  }

/** Maps the text of each check point claimed as met to its evidence's ID, or to '' if it has no evidence yet. */
export type EvidenceIdByCheckPoint = Record<string, string>

export type PmqaStaffCount = {kind: string; level: string; count: number}

export const pmqaDocumentType = 'pmqa-assessment'
export const pmqaYearPath = (dutyId: string, name: string): string => `${dutyPath(dutyId)}/pmqa/${name}`
export const pmqaItemPath = (itemId: string, name: string): string => `${dutyItemPath(itemId)}/pmqa/${name}`

/**
 * Limits that keep one item of the PMQA (public sector management quality) assessment within two printed pages. The
 * answer may take `lines` lines of `letters` characters, which leaves room for the headings, score and evidence. The
 * limits allow for a wider fallback font.
 */
export const pmqaPageLimits = {lines: 33, letters: 48, indent: 8, evidence: 120}

/**
 * Estimates how many printed lines these texts take. Thai vowel and tone marks above or below a letter have no width.
 */
export const estimatePrintedLineCount = (texts: readonly (string | null)[]): number =>
  texts
    .flatMap((text) => (text ?? '').split('\n'))
    .reduce(
      (all, line) =>
        all + Math.ceil((line.replace(/\p{Mn}/gu, '').length + pmqaPageLimits.indent) / pmqaPageLimits.letters),
      0,
    )
