// What the working group and the signers of a self-assessment are warned of.
import type {Translate} from '#core'
import type {Standing} from './standing.ts'

/** Returns the warnings about the year's list and its scoring. */
export function warningsOf({wrong, pastGate}: Standing, t: Translate): string[] {
  return [
    ...(wrong.length > 0 ? [t('pmqa.wrongList', {places: wrong.join(', ')})] : []),
    ...(pastGate.length > 0 ? [t('pmqa.pastGate', {codes: pastGate.join(', ')})] : []),
  ]
}

/** Returns a warning about the items whose check points were claimed without evidence. */
export function evidenceWarnings({asked: criteria}: Standing, t: Translate): string[] {
  const unproven = criteria.filter(({checks}) => checks.flat().some(({claimed, by}) => claimed && !by))
  return unproven.length > 0 ? [t('pmqa.unproven', {codes: unproven.map(({item}) => item.code).join(', ')})] : []
}
