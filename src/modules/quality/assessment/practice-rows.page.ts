// Builds the rows of scored practices on a quality assessment's page, grouped as in the standards.

import type {Translate} from '#core'
import {sumCounts} from '#lib'
import type {Lang} from '#thai'
import type {StandardsEdition} from '../standard/standard.ts'
import {assessmentPath, hasUnitHadChanceToRespond, isOpenForScoring, isSelfAssessment} from './assessment.ts'
import {shortScoreBadge} from './assessment-text.page.ts'
import {
  averageScoresByStandard,
  findMissingPracticeScoreField,
  findScoreFieldRequiredForDraft,
  highestScaleScore,
  isLowScore,
  listEditionPractices,
  type MissingPracticeScoreField,
} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

export const practicePath = (id: string, code: string): string => `${assessmentPath(id)}/practices/${code}`

type PracticeRowsPageData = {row: QualityAssessmentTable; by: StandardsEdition; scores: readonly PracticeScoreTable[]}
type Locale = {lang: Lang; t: Translate}

export function buildPracticeGroups({row, by, scores}: PracticeRowsPageData, {lang, t}: Locale) {
  const found = new Map(scores.map((each) => [each.practice, each]))
  const standings = averageScoresByStandard(scores)
  const practices = Map.groupBy(listEditionPractices(by), ({standard}) => standard.group)
  return by.groups.flatMap((group) => {
    const items = (practices.get(group.code) ?? []).flatMap(({standard, practice}) => {
      const score = found.get(practice.code)
      if (!score) return []
      return [
        {
          code: practice.code,
          name: practice[lang],
          standard: standard[lang],
          href: practicePath(row.id, practice.code),
          badge: shortScoreBadge(score.score, by.scale, lang, t),
          score: score.score,
          note: score.gap,
        },
      ]
    })
    if (items.length === 0) return []
    const averages = by.standards
      .filter((standard) => standard.group === group.code)
      .map(({code}) => standings.get(code)?.average ?? null)
      .filter((each) => each !== null)
    const average = averages.length === 0 ? null : sumCounts(averages) / averages.length
    const width = average === null ? 0 : Math.round((average * 100) / highestScaleScore(by.scale))
    return [{code: group.code, name: group[lang], average: average?.toFixed(1) ?? null, width, items}]
  })
}

/** The maximum number of incomplete practices that the callout lists. */
const maxListed = 10

/**
 * Builds a callout with links to the incomplete practices that prevent sending the draft or concluding the assessment.
 * Returns null if there are none.
 */
export function incompletePracticesCallout({row, by, scores}: PracticeRowsPageData, t: Translate) {
  if (!isOpenForScoring(row)) return null
  const lacking = (of: (score: PracticeScoreTable) => MissingPracticeScoreField | null) =>
    listEditionPractices(by).flatMap(({practice}) => {
      const score = scores.find((each) => each.practice === practice.code)
      const lack = score ? of(score) : null
      return lack ? [{practice: practice.code, lack}] : []
    })
  const forDraft = hasUnitHadChanceToRespond(row)
    ? []
    : lacking((score) => findScoreFieldRequiredForDraft(score, by.scale))
  const lacks =
    forDraft.length > 0
      ? forDraft
      : lacking((score) => findMissingPracticeScoreField(score, by.scale, row.onPaper === 0))
  if (lacks.length === 0) return null
  const textOf = (lack: MissingPracticeScoreField, code: string) =>
    t(`assessment.lack.${lack === 'remedy' && !isSelfAssessment(row) ? 'gap' : lack}`, {code})
  return {
    tone: 'info',
    title: t(forDraft.length > 0 ? 'assessment.lacksForDraft' : 'assessment.lacks', {count: lacks.length}),
    text: lacks.length > maxListed ? t('assessment.lacksFirst', {count: maxListed}) : null,
    items: lacks
      .slice(0, maxListed)
      .map(({practice, lack}) => ({text: textOf(lack, practice), href: `${practicePath(row.id, practice)}/edit`})),
  }
}

/**
 * Builds a notice about the assessors' draft results. While the audit unit is responding, the notice lists the
 * shortcomings that the assessors found. Afterwards it lists the unit's responses.
 */
export function buildDraftResultsCallout({row, by, scores}: PracticeRowsPageData, mayAnswer: boolean, t: Translate) {
  if (row.state !== 'answering' && row.state !== 'finalising') return null
  const message = row.state === 'answering' ? 'gap' : 'answer'
  const items = listEditionPractices(by).flatMap(({practice: {code}}) => {
    const score = scores.find(({practice}) => practice === code)
    // If a low score has no text explaining the shortfall, show the score instead. Older Mukda versions allowed a draft
    // assessment to be sent without that text.
    const low = score && message === 'gap' && isLowScore(score.score, by.scale)
    const text = score?.[message] ?? (low ? t('assessment.remark.low', {score: score.score ?? ''}) : null)
    if (!score || !text) return []
    const answered = message === 'gap' && score.answer !== null
    const href = practicePath(row.id, code)
    return [
      {
        text: t(answered ? 'assessment.remark.answered' : 'assessment.remark.one', {code, words: text}),
        href: message === 'gap' && mayAnswer ? `${href}/answer` : href,
      },
    ]
  })
  return {
    tone: 'info',
    title: t(`assessment.remark.${items.length > 0 ? message : `${message}None`}`, {count: items.length}),
    text: null,
    items,
  }
}
