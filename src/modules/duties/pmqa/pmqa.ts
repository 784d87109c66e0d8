// The province's self-assessment by PMQA 4.0: one for a year's duty, with an answer to each listed item.

import type {Json} from '#lib'
import type {Day} from '#thai'
import {dutyPath, itemPath} from '../duty.ts'

/** ลักษณะสำคัญขององค์การ, beside the numbers of staff. */
export const profileParts = [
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
export type Profile = Record<(typeof profileParts)[number], string | null>

export const answerParts = ['approach', 'deployment', 'outcome'] as const
export type Texts = Record<(typeof answerParts)[number], string | null>

/** `reviewed`: on its way to the governor. The last is not stored: it is `assessed` with a plan. */
export const stages = ['profile', 'drafting', 'reviewed', 'approved', 'submitted', 'assessed', 'plan-running'] as const
export type Stage = (typeof stages)[number]

export const hasReached = (stage: Stage, least: Stage): boolean => stages.indexOf(stage) >= stages.indexOf(least)

declare module '#core' {
  interface Database {
    pmqaAssessment: AssessmentTable
    pmqaAnswer: AnswerTable
  }
}

type OfYear = {id: string; dutyId: string; unitId: string; recordedAt: string; recordedByName: string; version: number}

export type AssessmentTable = OfYear &
  Profile & {
    state: Stage
    /** JSON: `Staff[]` on the day the profile was updated. */
    staff: Json<Staff[]>
    profileUpdatedOn: Day | null
    reviewedOn: Day | null
    /** JSON: the `Marks` that were reviewed. They stay, whatever becomes of evidence or list. */
    marks: string | null
    approvedOn: Day | null
    submittedOn: Day | null
    /** The first submission, if the assessment was amended after it. */
    firstSubmittedOn: Day | null
    assessedOn: Day | null
    /** JSON: hundredths by code, of the items that the assessor scored otherwise. */
    assessorScores: Json<Record<string, number>> | null
    /** JSON: the `TypedTotals` of the self-assessment and of the assessor. */
    ownTotals: string | null
    assessorTotals: string | null
    assessorNote: string | null
    /** The indicator of the province's agreement to which the score was reported. */
    indicatorId: string | null
  }

export type AnswerTable = OfYear &
  Texts & {
    itemId: string
    /** JSON: the parts of the profile that it answers to. */
    ties: Json<(keyof Profile)[]>
    /** JSON: `Claims`. */
    claims: Json<Claims>
  }

/** By the words of each check point that is met: the id of its evidence, or '' while it has none. */
export type Claims = Record<string, string>

export type Staff = {kind: string; level: string; count: number}

export const pmqaMatter = 'pmqa-assessment'
export const pmqaYearPath = (dutyId: string, name: string): string => `${dutyPath(dutyId)}/pmqa/${name}`
export const pmqaItemPath = (itemId: string, name: string): string => `${itemPath(itemId)}/pmqa/${name}`

/**
 * What two pages hold beside an item's headings, score and evidence, also where the official typeface is missing and a
 * wider one stands in.
 */
export const pageLimits = {lines: 33, letters: 48, indent: 8, evidence: 120}

/** The lines that texts take. Vowels and tones above and below a letter take no room. */
export const printedLineCount = (texts: readonly (string | null)[]): number =>
  texts
    .flatMap((text) => (text ?? '').split('\n'))
    .reduce(
      (all, line) => all + Math.ceil((line.replace(/\p{Mn}/gu, '').length + pageLimits.indent) / pageLimits.letters),
      0,
    )
