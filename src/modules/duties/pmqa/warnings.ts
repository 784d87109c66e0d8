// Warnings for the working group and the signers of a PMQA self-assessment.
import {type Translate, translator} from '#core'
import type {Note} from '#services/documents'
import {doubtNotes} from '../list/doubt.ts'
import {formatScore} from './score.ts'
import {describeBasis} from './score-basis.ts'
import type {Standing} from './standing.ts'

/** Returns the warnings about the year's list and its scoring. */
export function warningsOf({wrong, pastGate}: Standing, t: Translate): string[] {
  return [
    ...(wrong.length > 0 ? [t('pmqa.wrongList', {places: wrong.join(', ')})] : []),
    ...(pastGate.length > 0 ? [t('pmqa.pastGate', {codes: pastGate.join(', ')})] : []),
  ]
}

/** Returns a warning about the items whose check points were claimed without evidence. */
export function evidenceWarnings({asked: criteria, computed}: Standing, t: Translate): string[] {
  if (!computed) return []
  const unproven = criteria.filter(({checks}) => checks.flat().some(({claimed, by}) => claimed && !by))
  return unproven.length > 0 ? [t('pmqa.unproven', {codes: unproven.map(({item}) => item.code).join(', ')})] : []
}

/**
 * Returns the notes shown with a PMQA document: warnings about an unconfirmed checklist or score, and about a score
 * entered after the review.
 */
export function documentNotes({duty, basis, assessment, marks, own}: Standing, t: Translate): Note[] {
  const notes = doubtNotes(duty, t)
  if (basis.kind === 'unconfirmed')
    notes.push({text: describeBasis(basis, t), href: null, forSigner: describeBasis(basis, translator('th'))})
  if (own && assessment?.marks && assessment.ownTotals !== (marks.ownTotals ?? null))
    notes.push({text: t('pmqa.scoredSince', {score: formatScore(own.overall)}), href: null})
  return notes
}

/**
 * Describes the basis of the scores in a year's table. Hand-entered scores replace those computed from unconfirmed
 * check points.
 */
export function describeScores({basis, own, assessed}: Standing, t: Translate): string {
  if (basis.kind !== 'unconfirmed' || own?.origin !== 'typed') return describeBasis(basis, t)
  return t(assessed?.origin === 'unconfirmed' ? 'pmqa.basis.assessorUnconfirmed' : 'pmqa.basis.typed')
}
