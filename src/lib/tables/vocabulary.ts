// Columns that hold one of a fixed list of words.

import type {CellValueError, ColumnAllowedValues} from './form.ts'
import {findSimilarNames} from './nearest-names.ts'
import {buildImportMessage} from './question-collector.ts'
import type {ImportAnswerChoice} from './reading.ts'
import {normaliseForMatching} from './texts.ts'

export type AllowedValueEntry = {value: string; label: string; also?: readonly string[]}

/** Returns all entries as choices, starting with those whose labels are most similar to the text. */
export function sortChoicesBySimilarity(text: string, words: readonly AllowedValueEntry[]): ImportAnswerChoice[] {
  const near = findSimilarNames(
    normaliseForMatching(text),
    words.map(({label}) => label),
  )
  const rank = ({label}: AllowedValueEntry) => (near.includes(label) ? near.indexOf(label) : near.length)
  return words.toSorted((one, other) => rank(one) - rank(other)).map(({value, label}) => ({value, label}))
}

export const buildAcceptedWordsHint = (words: readonly {label: string}[]) => ({
  key: 'workbook.choices',
  values: {choices: words.map(({label}) => label).join(', ')},
})

/**
 * Builds the matcher for an imported column with a fixed set of allowed values. A cell may contain a value, its label
 * or an alias. Other text gets the error from `wrong` until the user chooses which value was meant.
 */
export function buildAllowedValuesMatcher(
  name: string,
  words: readonly AllowedValueEntry[],
  wrong?: (text: string) => CellValueError,
): ColumnAllowedValues {
  const known = new Map(
    words.flatMap(({value, label, also = []}) =>
      [value, label, ...also].map((each) => [normaliseForMatching(each) || each, value]),
    ),
  )
  const hint = buildAcceptedWordsHint(words)
  return {
    name,
    all: words.map(({value, label}) => ({value, label})),
    read: (text) =>
      known.get(normaliseForMatching(text) || text) ?? {
        ...(wrong?.(text) ?? {problem: buildImportMessage('problem.unknownWord', {value: text}), hint}),
        choices: () => sortChoicesBySimilarity(text, words),
      },
    inLine: (text) => (known.has(normaliseForMatching(text)) ? [text] : []),
  }
}
