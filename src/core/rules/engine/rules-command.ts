// The logic of the commands `rules list`, `rules test` and `rules eval`. The caller parses arguments, reads files and
// sets the exit status.

import type {Bilingual, Evaluation, Facts, LegalBasisCertainty, Severity} from '#core/rules'
import {breachState} from '#core/rules'
import {type Message, Refusal} from '#lib'
import {buildDefaultHolidayCalendar, type Day} from '#thai'
import {type RuleCasesResult, runRuleCases} from './cases.ts'
import type {Catalogue} from './catalogue.ts'
import {evaluateRule, requireCatalogueRule} from './evaluate.ts'
import {isBreachWithoutLegalViolation} from './missed.ts'
import {isObject} from './read-reference.ts'

/** A command's output and exit status: 0 for success, 1 for a failed test or a breach, 2 for invalid input. */
export type RulesCommandResult<T> = {output: T; status: 0 | 1 | 2}

export type RuleListing = {
  id: string
  subject: string
  severity: Severity
  title: Bilingual
  certainty: LegalBasisCertainty
  versions: {
    from: Day
    to: Day | null
    parameters: Evaluation['parameters']
    settings: readonly string[]
    fingerprint: string
  }[]
}

/**
 * A rule's result as printed by the command line. `missed` is set if the outcome is `breached` but the unmet
 * requirement is not a legal one. `late` is set if the duty was done after its deadline.
 */
export type CompletedEvaluation = Evaluation & {missed?: true; late?: true}

/**
 * The output when a rule could not be evaluated. `rule` repeats the rule ID from the input, or is null if that ID was
 * not a string.
 */
export type FailedRuleEvaluation = {rule: string | null; error: string}

/** Translates a message into the user's language. */
type FormatMessage = (message: Message) => string

export const listRules = (catalogue: Catalogue): RuleListing[] =>
  [...catalogue.rules.values()].map(({id, subject, severity, title, citation, versions}) => ({
    id,
    subject: subject.name,
    severity,
    title,
    certainty: citation.certainty,
    versions: versions.map(({from, to, parameters, settings, fingerprint}) => ({
      from,
      to,
      parameters,
      settings,
      fingerprint,
    })),
  }))

export async function testRules(catalogue: Catalogue): Promise<RulesCommandResult<RuleCasesResult>> {
  const output = await runRuleCases(catalogue)
  return {output, status: output.failed.length > 0 ? 1 : 0}
}

/** Evaluates one subject against one rule, with the holidays and parameter values supplied with Mukda. */
export async function runEvaluateRuleCommand(
  catalogue: Catalogue,
  params: {rule: string; asOf: unknown; facts: unknown},
  formatMessage: FormatMessage,
): Promise<RulesCommandResult<CompletedEvaluation | FailedRuleEvaluation>> {
  const output = await evaluateEntry(catalogue, params, formatMessage)
  return {output, status: chooseExitStatus([output])}
}

/**
 * Evaluates a list of `{rule, asOf, facts}` and answers in the same order. A wrong entry is answered with `{rule,
 * error}`.
 */
export async function runEvaluateRuleBatchCommand(
  catalogue: Catalogue,
  list: readonly unknown[],
  formatMessage: FormatMessage,
): Promise<RulesCommandResult<(CompletedEvaluation | FailedRuleEvaluation)[]>> {
  const output: (CompletedEvaluation | FailedRuleEvaluation)[] = []
  for (const element of list) output.push(await evaluateEntry(catalogue, element, formatMessage))
  return {output, status: chooseExitStatus(output)}
}

async function evaluateEntry(
  catalogue: Catalogue,
  element: unknown,
  formatMessage: FormatMessage,
): Promise<CompletedEvaluation | FailedRuleEvaluation> {
  if (!isObject(element)) return {rule: null, error: formatMessage({key: 'rules.input.notAsking'})}
  const {rule, asOf, facts} = element
  if (typeof rule !== 'string') return {rule: null, error: formatMessage({key: 'rules.input.noRule'})}
  try {
    const shipped = requireCatalogueRule(catalogue, rule)
    const evaluation = await evaluateRule(catalogue, rule, {
      asOf: asOf as Day,
      facts,
      calendar: buildDefaultHolidayCalendar(),
    })
    const isLate = breachState(shipped, evaluation, {facts: facts as Facts, asOf: asOf as Day}) === 'late'
    return {
      ...evaluation,
      ...(isBreachWithoutLegalViolation(shipped, evaluation) && {missed: true}),
      ...(isLate && {late: true}),
    }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return {rule, error: error.problems.map(({message}) => formatMessage(message)).join(' ')}
  }
}

function chooseExitStatus(output: readonly (CompletedEvaluation | FailedRuleEvaluation)[]): 0 | 1 | 2 {
  if (output.some((one) => 'error' in one)) return 2
  return output.some((one) => 'outcome' in one && one.outcome === 'breached') ? 1 : 0
}
