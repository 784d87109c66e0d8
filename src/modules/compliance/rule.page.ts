import {
  type ConditionalRuleDate,
  type Facts,
  type Outcome,
  type Rule,
  type RuleTestCase,
  type RuleVersion,
  ruleOutcomes,
} from '#core/rules'
import {
  evaluateCompiledRule,
  isBreachWithoutLegalViolation,
  listRulePeriods,
  listUnconfirmedRuleParameters,
  type OfficeDefinedParameterValue,
  type RuleCasesResult,
  toDisplayedOutcome,
} from '#core/rules/engine'
import {buildDefaultHolidayCalendar, type Day} from '#thai'
import {pageHead, withQuery} from '#web'
import {compliancePaths} from './addresses.ts'
import {describeLegalFacts} from './legal-source/legal-source.page.ts'
import {snapshotFacts} from './recheck-date.ts'
import {buildCitationView, buildParameterView} from './result.page.ts'
import type {ResultCount} from './result.ts'
import {outcomesByUrgency} from './result.ts'
import {sumResultCounts} from './result-counts.store.ts'
import {getRuleIssuingAuthority, outcomeFilterParams} from './result-list.ts'
import {formatUnconfirmedRuleWarning, type ResultViewContext} from './result-view.ts'
import {
  describeCondition,
  describeFactReference,
  formatRuleCaseFacts,
  formatRuleSummary,
  labelRuleCase,
} from './text.ts'
import type {LinkedResultCounts} from './urgent-counts.store.ts'

/**
 * Totals compliance results by outcome, and links each total to the list of those results. `fields` holds extra query
 * parameters for the links; pass null to omit the links. Pages display each total's `columns`, which count breaches of
 * law separately from departures from good practice.
 */
export function sumCountsByOutcome(
  counts: readonly Pick<ResultCount, 'outcome' | 'missed' | 'count'>[],
  {t}: ResultViewContext,
  fields: [string, string][] | null,
) {
  const sums = new Map<string, number>()
  for (const {outcome, missed, count} of counts) {
    const name = toDisplayedOutcome(outcome, missed)
    sums.set(name, (sums.get(name) ?? 0) + count)
  }
  return outcomesByUrgency.map((outcome) => {
    const columns = columnsOf(outcome, t).map(({name, label}) => ({
      name,
      label,
      count: sums.get(name) ?? 0,
      href: fields && withQuery(compliancePaths.results, [...outcomeFilterParams(name), ...fields]),
    }))
    return {
      outcome,
      label: t(`outcome.${outcome}`),
      count: columns.reduce((sum, {count}) => sum + count, 0),
      href: fields && withQuery(compliancePaths.results, [['outcome', outcome], ...fields]),
      columns,
    }
  })
}

const columnsOf = (outcome: Outcome, t: ResultViewContext['t']) =>
  (outcome === 'breached' ? ([outcome, 'missed'] as const) : [outcome]).map((name) => ({
    name,
    label: t(`outcome.${name}`),
  }))

/** Builds the column headings for a table of counts by outcome. */
export const outcomeHeadings = (some: readonly Outcome[], {t}: ResultViewContext) =>
  some.map((outcome) => ({outcome, label: t(`outcome.${outcome}`), columns: columnsOf(outcome, t)}))

/**
 * Builds the page that lists all compliance rules with their legal sources. The result counts cover only records that
 * the user may see.
 */
export function rulesPage(reading: ResultViewContext, {counts, filter}: LinkedResultCounts) {
  const {catalogue, lang, t} = reading
  const counted = Map.groupBy(counts, ({ruleId}) => ruleId)
  const items = [...catalogue.rules.values()].map((rule) => ({
    id: rule.id,
    href: compliancePaths.rule(rule.id),
    title: rule.title[lang],
    authority: t(`compliance.authority.${getRuleIssuingAuthority(rule)}`),
    subject: rule.subject.label[lang],
    severity: rule.severity,
    severityWords: t(`rules.severity.${rule.severity}`),
    certainty: rule.citation.certainty,
    certaintyWords: t(`rules.certainty.${rule.citation.certainty}`),
    doubt: formatUnconfirmedRuleWarning(rule, t),
    versions: rule.versions.map(({from, to}) => ({from, to})),
    settings: rule.versions.at(-1)?.settings ?? [],
    counts: sumCountsByOutcome(counted.get(rule.id) ?? [], reading, [['rule', rule.id], ...filter]),
  }))
  return {
    ...pageHead(t('compliance.rule.list.title'), {label: t('compliance.title'), href: compliancePaths.overview}),
    sentence: t('compliance.rule.list.sentence', {count: items.length}),
    groups: [...Map.groupBy(items, ({authority}) => authority)].map(([authority, rules]) => ({authority, rules})),
    items,
    next: null,
    total: items.length,
  }
}

type RulePageData = {
  rule: Rule
  results: LinkedResultCounts
  numbers: readonly OfficeDefinedParameterValue[]
  cases: RuleCasesResult
  today: Day
}

/** Builds the page of one rule: its versions, source, parameters, and test cases with their current outcomes. */
export function rulePage(reading: ResultViewContext, {rule, results, numbers, cases, today}: RulePageData) {
  const {lang, t} = reading
  const failed = new Map(cases.failed.map((each) => [each.case, each]))
  return {
    ...pageHead(
      rule.title[lang],
      {label: t('compliance.title'), href: compliancePaths.overview},
      {label: t('compliance.rule.list.title'), href: compliancePaths.rules},
    ),
    id: rule.id,
    authority: t(`compliance.authority.${getRuleIssuingAuthority(rule)}`),
    subject: rule.subject.label[lang],
    severity: rule.severity,
    severityWords: t(`rules.severity.${rule.severity}`),
    citation: buildCitationView(rule, reading),
    certaintyExplained: t(`compliance.certainty.${rule.citation.certainty}`),
    legalFacts: describeLegalFacts(rule.citation.fact, reading),
    remedy: rule.remedy[lang],
    enforced: rule.enforced?.[lang] ?? null,
    judged: sumResultCounts(results.counts, {}),
    counts: sumCountsByOutcome(results.counts, reading, [['rule', rule.id], ...results.filter]),
    versions: rule.versions.toReversed().map((version) => buildVersionView(rule, version, numbers, today, reading)),
    cases: rule.cases.map((each, at) => {
      const failure = failed.get(each.name)
      const expectedText = t(
        `outcome.${toDisplayedOutcome(each.expect, each.missed ?? isPracticeOnlyBreachCase(rule, each))}`,
      )
      return {
        name: each.name,
        label: labelRuleCase(each.name, at, reading),
        asOf: each.asOf,
        facts: formatRuleCaseFacts(rule, each, lang),
        expected: each.expect,
        holds: failure === undefined,
        actual: failure ? formatActualResult(failure.actual, reading) : expectedText,
        expectedWords: expectedText,
      }
    }),
    casesSentence: t(cases.failed.length > 0 ? 'compliance.rule.casesFail' : 'compliance.rule.casesHold', {
      count: cases.cases,
      failed: cases.failed.length,
    }),
    casesHold: cases.failed.length === 0,
  }
}

export function isPracticeOnlyBreachCase(rule: Rule, {facts, asOf}: RuleTestCase): boolean {
  const snapshot = snapshotFacts(rule.subject, facts as Facts, asOf, buildDefaultHolidayCalendar())
  return (
    snapshot !== null &&
    isBreachWithoutLegalViolation(rule, evaluateCompiledRule(rule, listRulePeriods(rule, []), snapshot))
  )
}

/**
 * Formats a failed test case's actual result. An outcome is translated, and a differing deadline is shown unchanged.
 */
const formatActualResult = (actual: string | null, {t}: ResultViewContext): string => {
  const outcome = [...ruleOutcomes, 'missed'].find((each) => each === actual)
  return outcome ? t(`outcome.${outcome}`) : (actual ?? t('compliance.rule.couldNotRun'))
}

function buildVersionView(
  rule: Rule,
  version: RuleVersion,
  numbers: readonly OfficeDefinedParameterValue[],
  today: Day,
  reading: ResultViewContext,
) {
  const {lang, t} = reading
  const periods = listRulePeriods(rule, numbers).filter((period) => period.version === version)
  const parameters = (periods.findLast(({from}) => from <= today) ?? periods[0])?.parameters ?? version.parameters
  const wording = {rule, parameters, lang}
  const inWords = ({when, day}: ConditionalRuleDate) => ({
    when: when ? describeCondition(when, wording) : null,
    on: describeFactReference(day, wording),
  })
  return {
    from: version.from,
    to: version.to,
    inForce: version.from <= today && (version.to === null || version.to >= today),
    isSuperseded: version.to !== null && version.to < today && rule.versions.at(-1) !== version,
    sentence: formatRuleSummary(version, wording),
    onDay: version.onDay ? (rule.subject.facts[version.onDay]?.label[lang] ?? version.onDay) : null,
    applies: version.applies ? describeCondition(version.applies, wording) : null,
    requires: describeCondition(version.requires, wording),
    dueOn: version.dueOn.map(inWords),
    nextOn: version.nextOn.map(inWords),
    tooLateWhen: version.tooLateWhen && describeCondition(version.tooLateWhen, wording),
    parameters: Object.entries(parameters).map(([name, value]) => ({
      ...buildParameterView(rule, version, name, value, {lang, t}),
      unconfirmed: listUnconfirmedRuleParameters(rule, version).includes(name),
    })),
    note: version.note?.[lang] ?? null,
  }
}
