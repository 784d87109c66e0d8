import {type Ability, type RecordKind, recordKinds, type Translate, translator} from '#core'
import {
  findDeadlineQuotedInMessage,
  formatResultSentence,
  isLegalBasisUnconfirmed,
  listRuleComparisons,
  type Rule,
  type RuleSubject,
} from '#core/rules'
import {type Catalogue, toDisplayedOutcome} from '#core/rules/engine'
import type {Day, Lang} from '#thai'
import {compliancePaths} from './addresses.ts'
import {dutyPeriodFromId} from './calendar-duty/calendar-duty.ts'
import {currentRuleCatalogue, type RuleCatalogueDeps, ruleCatalogueOnDate} from './catalogue.ts'
import {parseGrounds} from './grounds.ts'
import {isPastBreach, resultNeedsAction, resultRecordUnitId} from './result.ts'
import type {ResultRow} from './result-list.store.ts'
import {displayedRuleFacts} from './rule-facts.ts'
import {listRuleSubjects} from './rule-subject.ts'

/** The context for displaying results: the user's permissions and language, the rules, and the record types. */
export type ResultViewContext = {
  ability: Ability
  lang: Lang
  t: Translate
  catalogue: Catalogue
  judged: ReadonlyMap<string, RuleSubject>
  records: ReadonlyMap<string, RecordKind>
}

/**
 * Builds the context for displaying results. With `day`, each rule has the citation and certainty that it had on that
 * date.
 */
export function buildResultViewContext(
  deps: RuleCatalogueDeps,
  ability: Ability,
  lang: Lang,
  day?: Day,
): ResultViewContext {
  return {
    ability,
    lang,
    t: translator(lang),
    catalogue: day ? ruleCatalogueOnDate(deps, day) : currentRuleCatalogue(deps),
    judged: new Map(listRuleSubjects(deps.modules).map((ruleSubject) => [ruleSubject.subject.name, ruleSubject])),
    records: recordKinds(deps),
  }
}

/** The heading of a rule's breach. A rule's title states what is required, and would read as if it had been done. */
export const formatBreachTitle = (
  {breachTitle, title}: Rule,
  {lang, t}: Pick<ResultViewContext, 'lang' | 't'>,
): string => breachTitle?.[lang] ?? t('compliance.result.notMet', {title: title[lang]})

/** Returns the breach title for a failure, and the rule's title for any other outcome. */
export const resultHeading = (
  rule: Rule,
  outcome: string | null,
  reading: Pick<ResultViewContext, 'lang' | 't'>,
): string =>
  outcome === 'breached' || outcome === 'missed' ? formatBreachTitle(rule, reading) : rule.title[reading.lang]

/**
 * Returns the caveat to show with a result if its rule's source is uncertain, or null if the rule was confirmed from
 * the legal text.
 */
export const formatUnconfirmedRuleWarning = (
  {citation: {certainty}}: Pick<Rule, 'citation'>,
  t: Translate,
): string | null => (isLegalBasisUnconfirmed(certainty) ? t(`rules.certainty.${certainty}`) : null)

/**
 * Whether the user may see every value that the rule tests. If not, they see the outcome and the rule, but no
 * explanation, date or grounds.
 */
export function canSeeRuleValues(
  {ability, judged, records}: ResultViewContext,
  rule: Rule,
  row: Pick<ResultRow, 'subject' | 'subjectId' | 'unitId'>,
): boolean {
  const record = records.get(judged.get(row.subject)?.record ?? '')
  const field = record?.fields?.(ability, {subjectId: row.subjectId, unitId: resultRecordUnitId(row)})
  return field === undefined || displayedRuleFacts(rule).every(field)
}

/**
 * Converts a compliance result's stored outcome for display. It adds `outcomeName`, the status name that pages show.
 */
export const toOutcomeView = ({outcome, missed}: Pick<ResultRow, 'outcome' | 'missed'>) => ({
  outcome,
  missed: missed === 1,
  outcomeName: toDisplayedOutcome(outcome, missed),
})

export function resultRecordHref(
  {judged, records}: Pick<ResultViewContext, 'judged' | 'records'>,
  row: Pick<ResultRow, 'subject' | 'subjectId'>,
): string | null {
  const subject = judged.get(row.subject)
  if (subject?.duty) return subject.duty.href(dutyPeriodFromId(subject.duty, row.subjectId))
  return records.get(subject?.record ?? '')?.href?.(row.subjectId) ?? null
}

/**
 * Returns the sentence that explains a result. Until the first check after an upgrade, a stored result may lack facts
 * that the sentence needs, and a "check pending" message is returned instead.
 */
export function describeResult(rule: Rule, row: ResultRow, {lang, t}: ResultViewContext): string {
  const evaluation = rebuildEvaluationFromResult(row)
  const version = rule.versions.find(({from}) => from === evaluation.version)
  const leaves = version ? [version.applies ?? [], version.requires].flat().flatMap(listRuleComparisons) : []
  const isOutdated = evaluation.reasons.some(({fact}, index) => (leaves[index]?.fact ?? fact) !== fact)
  return isOutdated ? t('compliance.panel.awaited') : formatResultSentence(rule, evaluation, lang)
}

/** Says what to do about a result. Returns null if the result needs no action. */
export function describeRemedy(reading: ResultViewContext, rule: Rule, row: ResultRow): string | null {
  if (!resultNeedsAction(row)) return null
  const missing = canSeeRuleValues(reading, rule, row) ? rebuildEvaluationFromResult(row).missing : null
  // The rule's remedy is for a breach, and would mislead where only an answer is missing.
  const lacksAnswer = missing && missing.facts.length > 0 && !missing.recordsBeginOn
  return lacksAnswer ? reading.t('compliance.result.recordMissing') : rule.remedy[reading.lang]
}

/** Returns the caution beside a result whose rule is unconfirmed, or which breaks no law. */
export const describeResultDoubt = (rule: Rule, {missed}: Pick<ResultRow, 'missed'>, t: Translate): string | null =>
  formatUnconfirmedRuleWarning(rule, t) ?? (missed ? t('compliance.missed.why') : null)

/** One result as lists show it. */
export function buildResultItem(reading: ResultViewContext, row: ResultRow) {
  const {catalogue, lang, t} = reading
  const rule = catalogue.rules.get(row.ruleId)
  if (!rule) throw new Error(`no such rule: ${row.ruleId}`)
  const sees = canSeeRuleValues(reading, rule, row)
  return {
    id: row.id,
    href: compliancePaths.result(row.id),
    ...toOutcomeView(row),
    isPast: sees && isPastBreach(row),
    isLate: sees && row.late === 1,
    occurrence: row.occurrence,
    heading: resultHeading(rule, row.outcome, reading),
    severity: rule.severity,
    rule: {id: rule.id, title: rule.title[lang], href: compliancePaths.rule(rule.id)},
    record: {
      subject: row.subject,
      id: row.subjectId,
      label: row.label,
      href: resultRecordHref(reading, row),
    },
    unit: row.unitId && row.unitName ? {id: row.unitId, name: row.unitName} : null,
    sentence: sees ? describeResult(rule, row, reading) : null,
    doubt: describeResultDoubt(rule, row, t),
    since: row.since,
    dueOn: sees ? findDeadlineQuotedInMessage(rule, rebuildEvaluationFromResult(row)) : null,
    nextOn: sees ? row.nextOn : null,
  }
}

/** Groups the breaches of a list by record, so that a record has one row with its further breaches beneath it. */
export function groupBreachesByRecord<Item extends ReturnType<typeof buildResultItem>>(items: readonly Item[]) {
  // Group by record ID plus label, because different periodic duties share one ID for the same period. The exception is
  // a duty that repeats on one record. Its occurrences have different labels but belong in one group, so the record
  // type replaces the label.
  const recurring = new Set(items.flatMap(({occurrence, record}) => (occurrence ? record.id : [])))
  const keyOf = ({id, outcome, record}: Item) =>
    outcome === 'breached' ? record.id + (recurring.has(record.id) ? record.subject : record.label) : id
  return [...Map.groupBy(items, keyOf).values()].map((group) => {
    // If a record breaches the same rule several times, those breaches are listed together.
    const [first, ...others] = [...Map.groupBy(group, ({rule, missed}) => `${rule.id} ${missed}`).values()].flat()
    return {...(first as Item), others}
  })
}

/** Converts a stored compliance result back into the rule engine's evaluation object. */
export function rebuildEvaluationFromResult(
  row: Pick<ResultRow, 'ruleId' | 'versionFrom' | 'fingerprint' | 'outcome' | 'dueOn' | 'nextOn' | 'grounds' | 'asOf'>,
) {
  const {ruleId, versionFrom, fingerprint, outcome, dueOn, nextOn, grounds, asOf} = row
  return {rule: ruleId, version: versionFrom, fingerprint, outcome, dueOn, nextOn, ...parseGrounds(grounds, asOf)}
}
