// Validates the message templates that describe a compliance rule's results. Each placeholder must be one that the
// result can fill, and must not be confidential. A template's `when` condition must name a comparison that the rule
// really makes.

import {
  findFactDeclaration,
  isSameComparison,
  listReferencedFacts,
  listRuleComparisons,
  type Outcome,
  type Rule,
  type RuleBreachSentence,
  type RuleComparison,
  type RuleVersion,
  type Subject,
  sentencePlaceholderPattern,
} from '#core/rules'
import type {Lang} from '#thai'

type Template = {outcome: Exclude<Outcome, 'undecided'>; lang: Lang; property: string; text: string}

/**
 * Validates a rule's sentence templates. Reports placeholders that are unknown or confidential, and `when` comparisons
 * that the rule never makes.
 */
export function validateSentenceTemplates(rule: Rule, confidential: ReadonlySet<string>) {
  const names = listTemplates(rule).flatMap(({outcome, lang, property, text}) =>
    [...text.matchAll(sentencePlaceholderPattern)]
      .map((match) => match[1]!)
      .flatMap((name) => {
        const key = templateProblem(name, outcome, rule, confidential)
        return key ? [{property: `${property}.${lang}`, key, values: {name}}] : []
      }),
  )
  return [...names, ...comparisonProblems(rule), ...summaryProblems(rule)]
}

const summaryProblems = ({summary, versions}: Rule) =>
  Object.entries(summary ?? {}).flatMap(([lang, text]) =>
    [...text.matchAll(sentencePlaceholderPattern)]
      .filter(([, name = '']) => !versions.every(({parameters}) => Object.hasOwn(parameters, name)))
      .map(([, name = '']) => ({property: `summary.${lang}`, key: 'summaryUnknown', values: {name}})),
  )

const listSentences = (rule: Rule) =>
  (Object.entries(rule.sentences) as [Template['outcome'], RuleBreachSentence | undefined][]).flatMap(
    ([outcome, sentence]) => (sentence ? [{outcome, sentence, property: `sentences.${outcome}`}] : []),
  )

const listTemplates = (rule: Rule): Template[] =>
  listSentences(rule).flatMap(({outcome, sentence, property}) => {
    const others = (sentence.instead ?? []).map((labels, place) => ({
      words: labels,
      at: `${property}.instead[${place}]`,
    }))
    return [{words: sentence, at: property}, ...others].flatMap(({words: labels, at}) =>
      (['th', 'en'] as const).map((lang) => ({outcome, lang, property: at, text: labels[lang]})),
    )
  })

const comparisonProblems = (rule: Rule) =>
  listSentences(rule).flatMap(({outcome, sentence, property}) =>
    (sentence.instead ?? []).flatMap(({when}, place) =>
      when.flatMap(({fact, operator}, index) => {
        const made = rule.versions.every((version) =>
          listGuaranteedComparisons(version, outcome).some((leaf) => isSameComparison(leaf, {fact, operator})),
        )
        const at = `${property}.instead[${place}].when[${index}]`
        return made ? [] : [{property: at, key: 'sentenceNotCompared', values: {fact, operator}}]
      }),
    ),
  )

function templateProblem(name: string, outcome: Outcome, rule: Rule, confidential: ReadonlySet<string>): string | null {
  const fact = name.replace(/^(expected|late)\./, '')
  if (confidential.has(fact)) return 'sentenceConfidential'
  const known = rule.versions.every((version) => listFillablePlaceholders(version, outcome, rule.subject).has(name))
  return known ? null : 'sentenceUnknown'
}

/**
 * Lists the placeholders, such as `dueOn`, that a rule's message for `outcome` can safely use. These are the values
 * available in every result of this rule version with that outcome.
 */
function listFillablePlaceholders(version: RuleVersion, outcome: Outcome, subject: Subject): Set<string> {
  const leaves = listGuaranteedComparisons(version, outcome)
  const mayBeLate = outcome === 'breached' ? leaves.filter((leaf) => supportsDaysLate(leaf, version, subject)) : []
  return new Set([
    ...leaves.flatMap((leaf) => (leaf.operator === 'known' ? [leaf.fact] : [leaf.fact, `expected.${leaf.fact}`])),
    ...mayBeLate.map((leaf) => `late.${leaf.fact}`),
    ...Object.keys(version.parameters),
    ...(version.dueOn.length > 0 ? ['dueOn'] : []),
    ...(version.nextOn.length > 0 && outcome === 'met' ? ['nextOn'] : []),
  ])
}

/**
 * Lists the comparisons that a result with this outcome is sure to report. Those in the rule's `applies` condition are
 * always reported. Those in `requires` are too, unless the outcome is 'not-applicable'.
 */
function listGuaranteedComparisons(version: RuleVersion, outcome: Outcome): RuleComparison[] {
  const conditions = [version.applies, outcome === 'not-applicable' ? null : version.requires]
  return conditions.flatMap((condition) => (condition ? listRuleComparisons(condition) : []))
}

/**
 * Whether a rule's message can show, with the placeholder `late.<fact>`, by how many days this comparison's deadline
 * was missed. It cannot if the comparison uses the date of the check (`asOf`). That number would grow daily, so the
 * stored message would soon be wrong.
 */
const supportsDaysLate = (leaf: RuleComparison, {terms}: RuleVersion, subject: Subject): boolean =>
  leaf.operator === 'onOrBefore' &&
  findFactDeclaration(subject, leaf.fact)?.type === 'date' &&
  !listReferencedFacts(leaf, terms).includes('asOf')
