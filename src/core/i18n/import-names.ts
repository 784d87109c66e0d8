// English names for the Thai column headings and accepted words of imports. They come from
// `messages/stored-labels.json`, or else from the glossary.
import {once} from '#lib'
import type {Lang} from '#thai'
import {readFromMessageFolders, readTermTranslations} from './message-folders.ts'

type ImportNames = {
  columns?: Record<string, string>
  words?: Record<string, string>
  /** Keys, or groups of keys, of the messages that are accepted words. Their English is the English message. */
  wordMessages?: string[]
}

function readMessageNode(key: string, lang: Lang): unknown {
  const [area, ...path] = key.split('.')
  return path.reduce<unknown>(
    (node, name) => Reflect.get(node as object, name),
    readFromMessageFolders(`${lang}/${area}.json`)[0],
  )
}

const pairMessages = (thai: unknown, english: unknown): [string, string][] =>
  typeof thai === 'string'
    ? [[thai, String(english)]]
    : Object.entries(thai as object).flatMap(([name, child]) =>
        pairMessages(child, Reflect.get(english as object, name)),
      )

const englishNames = once(() => {
  const own = readFromMessageFolders<ImportNames>('stored-labels.json').flatMap(
    ({columns, words, wordMessages = []}) => [
      ...wordMessages.flatMap((key) => pairMessages(readMessageNode(key, 'th'), readMessageNode(key, 'en'))),
      ...Object.entries({...words, ...columns}),
    ],
  )
  return new Map([...readTermTranslations(), ...own])
})

/** Names an import's column or accepted word. The English name is followed by the Thai, because the file must use that. */
export function nameImportColumn(heading: string, lang: Lang): string {
  const english = lang === 'en' && englishNames().get(heading)
  return english ? `${english} (“${heading}”)` : heading
}

/** Names each column or accepted word in a list that is separated by commas. */
export const nameImportColumns = (list: string, lang: Lang): string =>
  list
    .split(', ')
    .map((heading) => nameImportColumn(heading, lang))
    .join(', ')
