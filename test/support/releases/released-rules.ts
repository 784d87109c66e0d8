// Loads snapshots of the compliance rules in earlier Mukda releases, and of the field names that rules could use. Run
// `record-released-rules.ts` to add a release's snapshot.
import {readFileSync} from 'node:fs'
import {brotliDecompressSync} from 'node:zlib'
import {isNullableFact, listAllowedFactValues, type RuleFile, type RuleTestCase, type Subject} from '#core/rules'

/** A rule's definition and test cases as they were at `commit`. */
export type ReleasedRule = {commit: string; file: RuleFile; cases: RuleTestCase[]}

export type ReleasedRules = {
  commit: string
  rules: ReleasedRule[]
  /** The rule file versions that were committed after the previous release but replaced before this release. */
  interim: ReleasedRule[]
  /** The result of `listNamesUsableInRules` for the release's rule subjects. */
  vocabulary: string[]
}

export const releasedRulesPath = (format: number) => `test/releases/data/rules-${format}.json.br`

export const loadReleasedRules = (format: number): ReleasedRules =>
  JSON.parse(brotliDecompressSync(readFileSync(releasedRulesPath(format))).toString())

/**
 * Lists everything that a compliance rule written by an office can refer to: each fact, its allowed values, and each
 * built-in function (term) with its arguments.
 */
export const listNamesUsableInRules = (subjects: readonly Subject[]): string[] =>
  subjects.flatMap(({name: subject, facts, terms = {}}) => [
    ...Object.entries(facts).flatMap(([name, fact]) => [
      `${subject}.${name}: ${fact.type}`,
      ...[...(listAllowedFactValues(fact) ?? []), ...(isNullableFact(fact) ? [null] : [])].map(
        (value) => `${subject}.${name} = ${value}`,
      ),
    ]),
    ...Object.entries(terms).flatMap(([name, {params}]) =>
      Object.keys(params).map((param) => `${subject}.${name}(${param})`),
    ),
  ])
