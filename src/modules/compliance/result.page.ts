import {
  type Evaluation,
  type Fact,
  factOf,
  inText,
  isUnsure,
  leavesOf,
  type Reason,
  type Rule,
  type Version,
} from '#core/rules'
import type {Day} from '#thai'
import {paths} from './addresses.ts'
import {citationOn, type LawDeps} from './catalogue.ts'
import {evaluationOf, outcomeOf, type Reading, resultItem, seesValues} from './reading.ts'
import {needsAction} from './result.ts'
import type {ResultRow} from './result-list.store.ts'
import type {RuleResultPastTable} from './tables.ts'
import {describeReference, parameterLabel, reasonDemand} from './text.ts'

/** One result with everything that led to it, as far as this reader may see the values. */
export function resultPage(deps: LawDeps, reading: Reading, row: ResultRow, past: readonly RuleResultPastTable[]) {
  const {catalogue, lang, t} = reading
  const rule = catalogue.rules.get(row.ruleId) as Rule
  const item = resultItem(reading, row)
  const evaluation = seesValues(reading, rule, row) ? evaluationOf(row) : null
  return {
    ...item,
    title: item.heading,
    crumbs: [
      {label: t('compliance.title'), href: paths.overview},
      {label: t('compliance.result.list.title'), href: paths.results},
      {label: row.label, href: null},
    ],
    said: item.sentence ?? t('compliance.result.withheld'),
    withheld: evaluation === null,
    asOf: row.asOf,
    judgedAt: row.judgedAt,
    reasons: evaluation ? reasonsOf(rule, evaluation, reading) : [],
    citation: citationOf(rule, reading),
    law: evaluation ? lawOf(rule, evaluation, reading) : null,
    citedThen: formerCitation(deps, rule, row.since),
    remedy: needsAction(row) ? rule.remedy[lang] : null,
    staysInStatement: item.isPast && !needsAction(row),
    history: past.map((each) => ({
      id: each.id,
      ...outcomeOf(each),
      since: each.since,
      endedOn: each.endedOn,
      citedThen: formerCitation(deps, rule, each.since),
      law: evaluation ? lawOf(rule, evaluationOf({...each, asOf: each.endedOn}), reading) : null,
    })),
  }
}

/** Returns what the rule cited on an earlier date, or null if its citation is the same today. */
function formerCitation(deps: LawDeps, {id, citation}: Rule, day: Day): string | null {
  const {instrument, clause} = citationOn(deps, id, day) ?? citation
  return instrument === citation.instrument && clause === citation.clause
    ? null
    : `${instrument} ${clause ?? ''}`.trim()
}

/** Lists a result's comparisons, with a heading wherever a new part of the rule begins. */
function reasonsOf(rule: Rule, evaluation: Evaluation, reading: Reading) {
  let before: Part | null = null
  return evaluation.reasons.map((reason, place) => {
    const part = partOf(rule, evaluation, place)
    const heading = part === before ? null : reading.t(`compliance.result.part.${part}`)
    before = part
    const label = reasonLabel(rule, evaluation, place, reading)
    return {part, heading, label, ...reasonOf(rule, reason, part, reading)}
  })
}

type Part = 'applies' | 'requires' | 'deadline'

/**
 * Returns the part of the rule to which the comparison at index `place` belongs. Comparisons are ordered: whom the rule
 * applies to, what it requires, then its deadline.
 */
export function partOf(rule: Rule, {version: from}: Evaluation, place: number): Part {
  const version = rule.versions.find((each) => each.from === from)
  const applies = version?.applies ? leavesOf(version.applies).length : 0
  if (place < applies) return 'applies'
  return !version || place < applies + leavesOf(version.requires).length ? 'requires' : 'deadline'
}

/** Names the fact of a comparison. A computed value is described as it is on the rule's page. */
function reasonLabel(rule: Rule, evaluation: Evaluation, place: number, {lang, t}: Reading): string {
  const fact = evaluation.reasons[place]?.fact ?? ''
  const declared = factOf(rule.subject, fact)
  if (declared) return declared.label[lang]
  const version = rule.versions.find(({from}) => from === evaluation.version)
  const leaf = [version?.applies, version?.requires].flatMap((part) => (part ? leavesOf(part) : []))[place]
  if (leaf?.fact !== fact) return t('compliance.term.value')
  return describeReference(leaf, {rule, parameters: evaluation.parameters, lang})
}

function reasonOf(rule: Rule, reason: Reason, part: Part, {lang, t}: Reading) {
  const {holds} = reason
  const fact = factOf(rule.subject, reason.fact)
  const hidden = fact?.confidential === true
  const plain = holds === false && part !== 'requires'
  return {
    fact: reason.fact,
    mustBe: reasonDemand(reason, fact, lang),
    is: hidden ? t('compliance.result.confidential') : isOf(reason, fact, {lang, t}),
    holds,
    answer: t(`compliance.result.holds.${holds ?? 'unknown'}`),
    tone: holds === null || plain ? 'neutral' : holds ? 'good' : 'attention',
    icon: holds === null ? 'question' : holds ? 'check' : plain ? 'minus' : 'close',
  }
}

const isOf = ({actual, holds}: Reason, fact: Fact | undefined, {lang, t}: Pick<Reading, 'lang' | 't'>): string =>
  actual === null && holds === null ? t('compliance.result.notRecorded') : inText(actual, lang, fact)

export const citationOf = ({citation}: Rule, {t}: Pick<Reading, 't'>) => ({
  instrument: citation.instrument,
  clause: citation.clause,
  certainty: citation.certainty,
  certaintyWords: t(`rules.certainty.${citation.certainty}`),
  unsure: isUnsure(citation.certainty),
  reviewBy: citation.reviewBy,
})

/**
 * Describes the rule version that was applied, with its parameter values at the time. Office-defined values are marked.
 */
function lawOf(rule: Rule, {version: from, parameters}: Pick<Evaluation, 'version' | 'parameters'>, reading: Reading) {
  const version = rule.versions.find((each) => each.from === from)
  if (!version) return null
  return {
    from: version.from,
    to: version.to,
    parameters: Object.entries(parameters).map(([name, value]) => numberOf(rule, version, name, value, reading)),
  }
}

export function numberOf(
  rule: Rule,
  version: Version,
  name: string,
  value: Evaluation['parameters'][string],
  {lang, t}: Pick<Reading, 'lang' | 't'>,
) {
  const shipped = version.parameters[name] ?? null
  const own = JSON.stringify(value) !== JSON.stringify(shipped)
  return {
    name,
    label: parameterLabel(name, t),
    value: inText(value, lang),
    own,
    shipped: inText(shipped, lang),
    setting: version.settings.includes(name),
    href: paths.parameter(rule.id, name),
  }
}
