import type {Deps, Reader} from '#core'
import type {Day, Lang} from '#thai'
import type {Evaluation} from './evaluation.ts'
import type {LegalBasisCertainty, Outcome, RuleParameters, Severity} from './rule.ts'
import type {Facts} from './subject.ts'

/**
 * The parameters of a legal rule, with functions that apply the rule. `periods` are in date order, and `href` is the
 * page that explains the rule.
 */
export type RuleParametersAndEvaluator = {
  periods: readonly {from: Day; parameters: RuleParameters}[]
  dueOn(facts: Facts): Day | null
  /**
   * Evaluates the rule for facts that are not stored yet, such as form input. Use it only for rules that do not count
   * working days.
   */
  evaluate(facts: Facts, asOf: Day): Evaluation
  /** Evaluates the rule as of today, and returns the outcome with its explanatory sentence. */
  judge(facts: Facts, lang: Lang): {outcome: Outcome; sentence: string}
  severity: Severity
  instrument: string
  certainty: LegalBasisCertainty
  href: string
}

declare module '#core' {
  interface Module {
    /**
     * Loads a rule's parameters, including office-defined values. The compliance module provides this hook for the
     * personnel module, which may not import it.
     * @throws Error if the rule does not exist
     */
    lawNumbers?(
      deps: Pick<Deps, 'modules' | 'clock' | 'officeLaw'> & {db: Reader},
      rule: string,
    ): Promise<RuleParametersAndEvaluator>
  }
}
