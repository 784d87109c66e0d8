// The part of a hit's money that is in question: a contract above its reference price is so only by the excess.
import type {ResultKind, StoredHit} from './analysis.ts'

/** Words `analysis.atIssue.<measure>`. The other tests put whole rows in question. */
export const measures: Partial<Record<ResultKind, 'reference' | 'budget' | 'limit' | 'repeated' | 'difference'>> = {
  aboveReference: 'reference',
  aboveBudget: 'budget',
  methodLimit: 'limit',
  splitting: 'limit',
  splitSubject: 'limit',
  doubles: 'repeated',
  nearDoubles: 'repeated',
  otherParty: 'repeated',
  unfooted: 'difference',
  unbalanced: 'difference',
}

/** Of equal payments, one was owed. */
export const amountAtIssue = (kind: ResultKind, {note, amount, count}: Omit<StoredHit, 'lines'>): number =>
  measures[kind] === 'repeated' ? amount - amount / count : Math.abs(Number(note?.over ?? note?.difference ?? 0))
