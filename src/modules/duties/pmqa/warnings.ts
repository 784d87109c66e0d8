// Warnings for the working group and the signers of a PMQA self-assessment.
import {type Translate, translator} from '#core'
import type {DocumentNote} from '#services/documents'
import {buildChecklistWarningNotes} from '../list/warning.ts'
import type {PmqaYear} from './evaluation.ts'
import {formatPmqaScore} from './score.ts'
import {describePmqaScoreSource} from './score-basis.ts'

/**
 * Returns two kinds of warning for a PMQA year. One names checklist entries that lack valid scoring data. The other
 * names items whose saved score is higher than their check points now support.
 */
export function listPmqaScoringWarnings({wrong, pastGate}: PmqaYear, t: Translate): string[] {
  return [
    ...(wrong.length > 0 ? [t('pmqa.wrongList', {places: wrong.join(', ')})] : []),
    ...(pastGate.length > 0 ? [t('pmqa.pastGate', {codes: pastGate.join(', ')})] : []),
  ]
}

/** Returns a warning about the items whose check points were claimed without evidence. */
export function listPmqaEvidenceWarnings({asked: criteria, computed}: PmqaYear, t: Translate): string[] {
  if (!computed) return []
  const unproven = criteria.filter(({checks}) => checks.flat().some(({claimed, by}) => claimed && !by))
  return unproven.length > 0 ? [t('pmqa.unproven', {codes: unproven.map(({item}) => item.code).join(', ')})] : []
}

/**
 * Returns the notes shown with a PMQA document: warnings about an unconfirmed checklist or score, and about a score
 * entered after the review.
 */
export function buildPmqaDocumentNotes({duty, basis, assessment, marks, own}: PmqaYear, t: Translate): DocumentNote[] {
  const notes = buildChecklistWarningNotes(duty, t)
  if (basis.kind === 'unconfirmed')
    notes.push({
      text: describePmqaScoreSource(basis, t),
      href: null,
      forSigner: describePmqaScoreSource(basis, translator('th')),
    })
  if (own && assessment?.marks && assessment.ownTotals !== (marks.ownTotals ?? null))
    notes.push({text: t('pmqa.scoredSince', {score: formatPmqaScore(own.overall)}), href: null})
  return notes
}

/**
 * Describes where the scores in a year's PMQA table come from. If the office has not confirmed the checklist, scores
 * entered by hand take precedence over calculated ones.
 */
export function describePmqaScoreTableSource({basis, own, assessed}: PmqaYear, t: Translate): string {
  if (basis.kind !== 'unconfirmed' || own?.origin !== 'typed') return describePmqaScoreSource(basis, t)
  return t(assessed?.origin === 'unconfirmed' ? 'pmqa.basis.assessorUnconfirmed' : 'pmqa.basis.typed')
}
