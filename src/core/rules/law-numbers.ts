import type {Deps, Reader} from '#core'
import type {Day, Lang} from '#thai'
import type {Evaluation} from './evaluation.ts'
import type {Certainty, Outcome, Parameters, Severity} from './rule.ts'
import type {Facts} from './subject.ts'

/** The numbers of a rule of law; `periods` are in order of time, and `href` is the page that explains them. */
export type LawNumbers = {
  periods: readonly {from: Day; parameters: Parameters}[]
  dueOn(facts: Facts): Day | null
  /** Judges facts that are not stored yet, as in a form. For rules that count no working days themselves. */
  evaluate(facts: Facts, asOf: Day): Evaluation
  /** The same as of today, in words. */
  judge(facts: Facts, lang: Lang): {outcome: Outcome; sentence: string}
  severity: Severity
  instrument: string
  certainty: Certainty
  href: string
}

declare module '#core' {
  interface Module {
    /**
     * A rule's numbers, the office's own where it set some. Compliance provides it, for personnel, which may not import
     * compliance.
     * @throws Error when there is no such rule
     */
    lawNumbers?(deps: Pick<Deps, 'modules' | 'clock' | 'officeLaw'> & {db: Reader}, rule: string): Promise<LawNumbers>
  }
}
