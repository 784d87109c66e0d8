import {
  type Evaluation,
  type EvaluationReason,
  type Fact,
  findFactDeclaration,
  formatFactValue,
  isFactReference,
  isLegalBasisUnconfirmed,
  listRuleComparisons,
  type Rule,
  type RuleVersion,
} from '#core/rules'
import type {Day} from '#thai'
import {compliancePaths} from './addresses.ts'
import {type RuleCatalogueDeps, ruleCitationOnDate} from './catalogue.ts'
import {findRuleSectionOfComparison, type RulePart} from './failing-fact.ts'
import {resultNeedsAction} from './result.ts'
import type {ResultRow} from './result-list.store.ts'
import {
  buildResultItem,
  canSeeRuleValues,
  describeRemedy,
  type ResultViewContext,
  rebuildEvaluationFromResult,
  toOutcomeView,
} from './result-view.ts'
import type {RuleResultHistoryTable} from './tables.ts'
import {describeExpectedValue, describeFactReference, formatParameterValue, parameterLabel} from './text.ts'

/**
 * Builds the page of one compliance result, with the comparisons that led to its outcome. The compared values are shown
 * only if the user may see them.
 */
export function resultPage(
  deps: RuleCatalogueDeps,
  reading: ResultViewContext,
  row: ResultRow,
  past: readonly RuleResultHistoryTable[],
) {
  const {catalogue, t} = reading
  const rule = catalogue.rules.get(row.ruleId) as Rule
  const item = buildResultItem(reading, row)
  const evaluation = canSeeRuleValues(reading, rule, row) ? rebuildEvaluationFromResult(row) : null
  return {
    ...item,
    title: item.heading,
    crumbs: [
      {label: t('compliance.title'), href: compliancePaths.overview},
      {label: t('compliance.result.list.title'), href: compliancePaths.results},
      {label: row.label, href: null},
    ],
    said: item.sentence ?? t('compliance.result.withheld'),
    withheld: evaluation === null,
    asOf: row.asOf,
    judgedAt: row.judgedAt,
    reasons: evaluation ? buildReasonRows(rule, evaluation, reading) : [],
    // The office's answer has settled the result, so the comparisons with the records would only contradict it.
    showsReasons:
      evaluation !== null && evaluation.reasons.length > 0 && evaluation.missing.doneBeforeRecords !== 'yes',
    citation: buildCitationView(rule, reading),
    law: evaluation ? describeAppliedVersion(rule, evaluation, reading) : null,
    citedThen: formerCitation(deps, rule, row.since),
    remedy: describeRemedy(reading, rule, row),
    staysInStatement: item.isPast && !resultNeedsAction(row),
    history: past.map((each) => ({
      id: each.id,
      ...toOutcomeView(each),
      since: each.since,
      endedOn: each.endedOn,
      citedThen: formerCitation(deps, rule, each.since),
      law: evaluation
        ? describeAppliedVersion(rule, rebuildEvaluationFromResult({...each, asOf: each.endedOn}), reading)
        : null,
    })),
  }
}

/** Returns what the rule cited on an earlier date, or null if its citation is the same today. */
function formerCitation(deps: RuleCatalogueDeps, {id, citation}: Rule, day: Day): string | null {
  const {instrument, clause} = ruleCitationOnDate(deps, id, day) ?? citation
  return instrument === citation.instrument && clause === citation.clause
    ? null
    : `${instrument} ${clause ?? ''}`.trim()
}

/** Lists a result's comparisons, with a heading wherever a new part of the rule begins. */
function buildReasonRows(rule: Rule, evaluation: Evaluation, reading: ResultViewContext) {
  let before: RulePart | null = null
  return evaluation.reasons.map((reason, place) => {
    const part = findRuleSectionOfComparison(rule, evaluation, place)
    const heading = part === before ? null : reading.t(`compliance.result.part.${part}`)
    before = part
    const comparison = findComparison(rule, evaluation, place)
    const wording = {rule, parameters: evaluation.parameters, lang: reading.lang}
    // A calculated value has no label of its own, so it gets the description shown on the rule's page.
    const label =
      findFactDeclaration(rule.subject, reason.fact)?.label[reading.lang] ??
      (comparison ? describeFactReference(comparison, wording) : reading.t('compliance.term.value'))
    const source =
      comparison && isFactReference(comparison.value) ? describeFactReference(comparison.value, wording) : null
    return {part, heading, label, ...buildReasonRow(rule, reason, part, source, reading)}
  })
}

/** Finds the rule's comparison behind one of a result's reasons. Returns null if the rule has changed since. */
function findComparison(rule: Rule, evaluation: Evaluation, place: number) {
  const version = rule.versions.find(({from}) => from === evaluation.version)
  if (!version) return null
  const conditions = [version.applies, version.requires, ...version.dueOn.map(({when}) => when), version.tooLateWhen]
  const comparison = conditions.flatMap((part) => (part ? listRuleComparisons(part) : []))[place]
  return comparison && comparison.fact === evaluation.reasons[place]?.fact ? comparison : null
}

/** @param source describes where the expected value comes from, if it comes from the record */
function buildReasonRow(
  rule: Rule,
  reason: EvaluationReason,
  part: RulePart,
  source: string | null,
  {lang, t}: ResultViewContext,
) {
  const {holds} = reason
  const fact = findFactDeclaration(rule.subject, reason.fact)
  const hidden = fact?.confidential === true
  const plain = holds === false && part !== 'requires'
  return {
    fact: reason.fact,
    mustBe: describeExpectedValue(reason, fact, lang, source),
    is: hidden ? t('compliance.result.confidential') : formatActualValue(reason, fact, {lang, t}),
    holds,
    answer: t(`compliance.result.holds.${holds ?? 'unknown'}`),
    tone: holds === null || plain ? 'neutral' : holds ? 'good' : 'attention',
    icon: holds === null ? 'question' : holds ? 'check' : plain ? 'minus' : 'close',
  }
}

const formatActualValue = (
  {actual, holds}: EvaluationReason,
  fact: Fact | undefined,
  {lang, t}: Pick<ResultViewContext, 'lang' | 't'>,
): string =>
  actual === null && holds === null ? t('compliance.result.notRecorded') : formatFactValue(actual, lang, fact)

export const buildCitationView = ({citation}: Rule, {t}: Pick<ResultViewContext, 't'>) => ({
  instrument: citation.instrument,
  clause: citation.clause,
  certainty: citation.certainty,
  certaintyWords: t(`rules.certainty.${citation.certainty}`),
  unsure: isLegalBasisUnconfirmed(citation.certainty),
  reviewBy: citation.reviewBy,
})

/**
 * Describes the rule version that was applied, with its parameter values at the time. Office-defined values are marked.
 */
function describeAppliedVersion(
  rule: Rule,
  {version: from, parameters}: Pick<Evaluation, 'version' | 'parameters'>,
  reading: ResultViewContext,
) {
  const version = rule.versions.find((each) => each.from === from)
  if (!version) return null
  return {
    from: version.from,
    to: version.to,
    parameters: Object.entries(parameters).map(([name, value]) =>
      buildParameterView(rule, version, name, value, reading),
    ),
  }
}

export function buildParameterView(
  rule: Rule,
  version: RuleVersion,
  name: string,
  value: Evaluation['parameters'][string],
  {lang, t}: Pick<ResultViewContext, 'lang' | 't'>,
) {
  const shipped = version.parameters[name] ?? null
  const own = JSON.stringify(value) !== JSON.stringify(shipped)
  return {
    name,
    label: parameterLabel(name, t),
    value: formatParameterValue(name, value, lang),
    own,
    shipped: formatParameterValue(name, shipped, lang),
    setting: version.settings.includes(name),
    href: compliancePaths.parameter(rule.id, name),
  }
}
