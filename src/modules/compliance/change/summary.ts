// Builds the readable summary of a rule change, for its approver and for later readers of the rule.
import {translator} from '#core'
import type {Rule} from '#core/rules'
import type {Day, Lang} from '#thai'
import {describeRuleVersion, formatParameterValue, formatRuleSummary, parameterLabel} from '../text.ts'
import {latestNumericParameters} from './change.fields.ts'
import {parseChangeSummary, type RuleChangeSummary, type RuleEdit} from './change.ts'
import type {RuleChangeTable} from './tables.ts'

/** A rule change with the rule before and after it. `latest` is the change that a revocation would cancel. */
type ChangeDetails = {
  edit: RuleEdit
  fromDay: Day
  before: Rule | undefined
  after: Rule | undefined
  latest: RuleChangeTable | undefined
}

function buildSummaryLines({edit, fromDay, before, after, latest}: ChangeDetails, lang: Lang): string[] {
  const t = translator(lang)
  const line = (name: string, values: Record<string, string> = {}) => t(`ruleChange.line.${name}`, {fromDay, ...values})
  const cited = (rule: Rule | undefined) => [rule?.citation.instrument, rule?.citation.clause].filter(Boolean).join(' ')
  const replaced = (label: string, old = '', now = '') => (old === now ? [] : line('replaced', {label, old, now}))
  if (edit.kind === 'end') return [line('end')]
  if (edit.kind === 'revoke') return [line('revoke'), ...(latest ? parseChangeSummary(latest, lang).lines : [])]
  if (edit.kind === 'confirm')
    return [
      line('confirm', {readBy: edit.readBy, readOn: edit.readOn, reviewBy: edit.reviewBy, cited: cited(after)}),
      Object.entries(after ? latestNumericParameters(after) : {}).map(([name, value]) => {
        const found = edit.numbers?.[name]
        const key = !found ? 'numberAsBefore' : found.includes(value) ? 'numberFound' : 'numberOwn'
        return line(key, {label: parameterLabel(name, t), value: formatParameterValue(name, value, lang)})
      }),
      cited(before) === cited(after) ? [] : line('cited', {old: cited(before)}),
    ].flat()
  if (edit.kind === 'numbers') {
    const old = before ? latestNumericParameters(before) : {}
    return [
      line('from'),
      ...Object.entries(edit.numbers).map(([name, now]) =>
        replaced(
          parameterLabel(name, t),
          formatParameterValue(name, old[name] ?? null, lang),
          formatParameterValue(name, now, lang),
        ),
      ),
      ...(['title', 'remedy'] as const).map((name) =>
        replaced(t(`ruleChange.field.${name}`), before?.[name][lang], edit[name][lang]),
      ),
    ].flat()
  }
  if (!after) return []
  return [
    line('source', {
      subject: after.subject.label[lang],
      cited: cited(after),
      certainty: t(`rules.certainty.${after.citation.certainty}`),
    }),
    ...after.versions.flatMap((version) => [
      t(`compliance.rule.${version.to ? 'versionFromTo' : 'versionFrom'}`, {from: version.from, to: version.to ?? ''}),
      // For an imported rule, show the approver a description generated from the rule's actual conditions. Its own
      // summary was written outside this office, so it is not relied on.
      (edit.kind === 'add' ? formatRuleSummary : describeRuleVersion)(version, {
        rule: after,
        parameters: version.parameters,
        lang,
      }),
    ]),
  ]
}

export function summariseRuleChange(changed: ChangeDetails): RuleChangeSummary {
  const {before, after, latest} = changed
  const inLang = (lang: Lang) => ({
    title: (before ?? after)?.title[lang] ?? (latest ? parseChangeSummary(latest, lang).title : ''),
    lines: buildSummaryLines(changed, lang),
  })
  return {th: inLang('th'), en: inLang('en')}
}
