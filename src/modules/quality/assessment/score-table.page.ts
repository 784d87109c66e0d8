// All practices of an assessment on one page, with scores and reasons, for those who go through them in one sitting.

import {callout, type PageReader, pageHead, rowField, type ShownForm} from '#web'
import {percentText} from '../readiness/readiness.page.ts'
import {percentOf, type Readiness} from '../readiness/readiness.ts'
import type {Edition} from '../standard/standard.ts'
import {assessmentPath} from './assessment.ts'
import {shortBadge} from './assessment-text.page.ts'
import {practicePath} from './practice-rows.page.ts'
import {aboveAssessment} from './practice-score.page.ts'
import {type Practised, practicesOf, seenOf} from './practice-score.ts'
import type {PracticeScoreTable, QualityAssessmentTable} from './tables.ts'

type ScoreTablePageData = {
  row: QualityAssessmentTable
  by: Edition
  scores: readonly PracticeScoreTable[]
  /** What the records show today. */
  shown: Readiness
  /** The scores of the assessment before this one. */
  before: readonly PracticeScoreTable[]
}

export function scoreTablePage(
  {row, by, scores, shown: readiness, before}: ScoreTablePageData,
  {form, state: formState}: ShownForm,
  {lang, t}: PageReader,
) {
  const found = new Map(scores.map((each) => [each.practice, each]))
  const items = practicesOf(by).filter(({practice}) => found.has(practice.code))
  const path = assessmentPath(row.id)
  return {
    ...pageHead(t('assessment.scoreTable.title'), ...aboveAssessment(row, lang, t)),
    lead: t('assessment.scoreTable.lead'),
    refused: formState.refused && callout('attention', t(formState.refused.key, formState.refused.values)),
    form,
    verb: t('form.save'),
    action: `${path}/scores`,
    back: path,
    groups: by.groups.flatMap((group) => {
      const rows = items.filter(({standard}) => standard.group === group.code).map(rowOf)
      return rows.length > 0 ? [{code: group.code, name: group[lang], rows}] : []
    }),
  }

  function rowOf({standard, practice}: Practised) {
    const stored = found.get(practice.code)
    const percent = percentOf(readiness, standard)
    const last = before.find((each) => each.practice === practice.code)?.score ?? null
    return {
      code: practice.code,
      name: practice[lang],
      hints: [
        ...(percent === null ? [] : [t('assessment.scoreTable.shown', {percent: percentText(percent, t)})]),
        ...(last === null
          ? []
          : [t('assessment.scoreTable.before', {score: shortBadge(last, by.scale, lang, t).label})]),
      ].join(' · '),
      href: `${practicePath(row.id, practice.code)}/edit`,
      // after a conflict the form shows what somebody else saved, so sending it again overwrites that knowingly
      seen: {name: rowField('seen', practice.code), value: stored ? seenOf(stored) : ''},
      score: form.fields[rowField('score', practice.code)],
      reason: form.fields[rowField('reason', practice.code)],
    }
  }
}
