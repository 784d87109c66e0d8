// Words the warnings for a signer. A rule that several people or records breach is stated once, with their names.
import type {Translate} from '#core'

/** `statement` says what is wrong, `name` for whom, and `note` gives the legal basis. */
export type RuleWarningParts = {statement: string; name: string | null; note: string}

const maxNames = 3

/** Builds one sentence from warnings that differ only in their `name`. */
export function formatRuleWarning(alike: readonly RuleWarningParts[], t: Translate): string {
  const {statement = '', note = ''} = alike[0] ?? {}
  const all = [...new Set(alike.flatMap(({name}) => name ?? []))]
  const values = {statement, names: all.slice(0, maxNames).join(', '), more: all.length - maxNames}
  const key = values.more > 0 ? 'decision.warnings.forMany' : 'decision.warnings.forNames'
  return [all.length > 0 ? t(key, values) : statement, note && `(${note})`].filter(Boolean).join(' ')
}

/** Returns one line for each rule. A warning without `parts`, such as one that an earlier release stored, keeps its text. */
export const toWarningLines = (
  warnings: readonly {text: string; parts?: RuleWarningParts | undefined}[],
  t: Translate,
): string[] =>
  [...Map.groupBy(warnings, ({parts}, at) => (parts ? `${parts.statement}\n${parts.note}` : at)).values()].flatMap(
    (alike) => {
      const parts = alike.flatMap((each) => each.parts ?? [])
      return parts.length > 0 ? formatRuleWarning(parts, t) : alike.map(({text}) => text)
    },
  )
