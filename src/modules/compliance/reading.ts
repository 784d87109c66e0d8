import {type Ability, type RecordKind, recordKinds, type Translate, translator} from '#core'
import {findStatedDeadline, isUnsure, leavesOf, type Rule, type RuleSubject, sentenceOf} from '#core/rules'
import {type Catalogue, outcomeName} from '#core/rules/engine'
import type {Day, Lang} from '#thai'
import {paths} from './addresses.ts'
import {periodOfId} from './calendar-duty/calendar-duty.ts'
import {catalogueOf, catalogueOn, type LawDeps} from './catalogue.ts'
import {readGrounds} from './grounds.ts'
import {isPastBreach, recordUnitOf} from './result.ts'
import type {ResultRow} from './result-list.store.ts'
import {shownFacts} from './rule-facts.ts'
import {ruleSubjectsOf} from './rule-subject.ts'

/** The context for displaying results: the user's permissions and language, the rules, and the record types. */
export type Reading = {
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
export function readingOf(deps: LawDeps, ability: Ability, lang: Lang, day?: Day): Reading {
  return {
    ability,
    lang,
    t: translator(lang),
    catalogue: day ? catalogueOn(deps, day) : catalogueOf(deps),
    judged: new Map(ruleSubjectsOf(deps.modules).map((ruleSubject) => [ruleSubject.subject.name, ruleSubject])),
    records: recordKinds(deps),
  }
}

/** The heading of a rule's breach. A rule's title states what is required, and would read as if it had been done. */
export const breachTitleOf = ({breachTitle, title}: Rule, {lang, t}: Pick<Reading, 'lang' | 't'>): string =>
  breachTitle?.[lang] ?? t('compliance.result.notMet', {title: title[lang]})

/** Returns the breach title for a failure, and the rule's title for any other outcome. */
export const resultHeading = (rule: Rule, outcome: string | null, reading: Pick<Reading, 'lang' | 't'>): string =>
  outcome === 'breached' || outcome === 'missed' ? breachTitleOf(rule, reading) : rule.title[reading.lang]

/**
 * Returns the caveat to show with a result if its rule's source is uncertain, or null if the rule was confirmed from
 * the legal text.
 */
export const doubtOf = ({citation: {certainty}}: Pick<Rule, 'citation'>, t: Translate): string | null =>
  isUnsure(certainty) ? t(`rules.certainty.${certainty}`) : null

/**
 * Whether the user may see every value that the rule tests. If not, they see the outcome and the rule, but no
 * explanation, date or grounds.
 */
export function seesValues(
  {ability, judged, records}: Reading,
  rule: Rule,
  row: Pick<ResultRow, 'subject' | 'subjectId' | 'unitId'>,
): boolean {
  const record = records.get(judged.get(row.subject)?.record ?? '')
  const field = record?.fields?.(ability, {subjectId: row.subjectId, unitId: recordUnitOf(row)})
  return field === undefined || shownFacts(rule).every(field)
}

/** A stored outcome with the name under which pages show it. */
export const outcomeOf = ({outcome, missed}: Pick<ResultRow, 'outcome' | 'missed'>) => ({
  outcome,
  missed: missed === 1,
  outcomeName: outcomeName(outcome, missed),
})

export function recordHref({judged, records}: Reading, row: Pick<ResultRow, 'subject' | 'subjectId'>): string | null {
  const subject = judged.get(row.subject)
  if (subject?.duty) return subject.duty.href(periodOfId(subject.duty, row.subjectId))
  return records.get(subject?.record ?? '')?.href?.(row.subjectId) ?? null
}

/**
 * Returns the sentence that explains a result. Until the first check after an upgrade, a stored result may lack facts
 * that the sentence needs, and a "check pending" message is returned instead.
 */
function describeResult(rule: Rule, row: ResultRow, {lang, t}: Reading): string {
  const evaluation = evaluationOf(row)
  const version = rule.versions.find(({from}) => from === evaluation.version)
  const leaves = version ? [version.applies ?? [], version.requires].flat().flatMap(leavesOf) : []
  const isOutdated = evaluation.reasons.some(({fact}, index) => (leaves[index]?.fact ?? fact) !== fact)
  return isOutdated ? t('compliance.panel.awaited') : sentenceOf(rule, evaluation, lang)
}

/** One result as lists show it. */
export function resultItem(reading: Reading, row: ResultRow) {
  const {catalogue, lang, t} = reading
  const rule = catalogue.rules.get(row.ruleId)
  if (!rule) throw new Error(`no such rule: ${row.ruleId}`)
  const sees = seesValues(reading, rule, row)
  return {
    id: row.id,
    href: paths.result(row.id),
    ...outcomeOf(row),
    isPast: sees && isPastBreach(row),
    isLate: sees && row.late === 1,
    occurrence: row.occurrence,
    heading: resultHeading(rule, row.outcome, reading),
    severity: rule.severity,
    rule: {id: rule.id, title: rule.title[lang], href: paths.rule(rule.id)},
    record: {
      subject: row.subject,
      id: row.subjectId,
      label: row.label,
      href: recordHref(reading, row),
    },
    unit: row.unitId && row.unitName ? {id: row.unitId, name: row.unitName} : null,
    sentence: sees ? describeResult(rule, row, reading) : null,
    doubt: doubtOf(rule, t) ?? (row.missed ? t('compliance.missed.why') : null),
    since: row.since,
    dueOn: sees ? findStatedDeadline(rule, evaluationOf(row)) : null,
    nextOn: sees ? row.nextOn : null,
  }
}

/** Groups the breaches of a list by record, so that a record has one row with its further breaches beneath it. */
export function byRecord<Item extends ReturnType<typeof resultItem>>(items: readonly Item[]) {
  // The calendar duties of one period share an id and differ by label. The occurrences of one record differ by label too.
  const recurring = new Set(items.flatMap(({occurrence, record}) => (occurrence ? record.id : [])))
  const keyOf = ({id, outcome, record}: Item) =>
    outcome === 'breached' ? record.id + (recurring.has(record.id) ? record.subject : record.label) : id
  return [...Map.groupBy(items, keyOf).values()].map((group) => {
    // Further occurrences of a rule follow its first, and are shown by their deadline alone.
    const [first, ...others] = [...Map.groupBy(group, ({rule, missed}) => `${rule.id} ${missed}`).values()].flatMap(
      (alike) => alike.map((item, index) => ({...item, repeatsRule: index > 0 && item.dueOn !== null})),
    )
    return {...(first as Item), others}
  })
}

/** Rebuilds the evaluation from which a stored result was made. */
export function evaluationOf(
  row: Pick<ResultRow, 'ruleId' | 'versionFrom' | 'fingerprint' | 'outcome' | 'dueOn' | 'nextOn' | 'grounds' | 'asOf'>,
) {
  const {ruleId, versionFrom, fingerprint, outcome, dueOn, nextOn, grounds, asOf} = row
  return {rule: ruleId, version: versionFrom, fingerprint, outcome, dueOn, nextOn, ...readGrounds(grounds, asOf)}
}
