import {globSync} from 'node:fs'
import {resolve} from 'node:path'
import {pathToFileURL} from 'node:url'
import test from 'ava'

/**
 * Lists every text of a catalogue with its path. A function is represented by its source code, which contains its
 * texts.
 */
function listTexts(node: unknown, path: string): [path: string, text: string][] {
  if (node === null || typeof node !== 'object') return [[path, String(node)]]
  return Object.entries(node).flatMap(([key, value]) => listTexts(value, `${path}.${key}`))
}

async function readCatalogues(lang: string) {
  const files = globSync(`src/example/**/texts/${lang}/*.ts`)
  const catalogues = await Promise.all(files.map((file) => import(pathToFileURL(resolve(file)).href)))
  return files.flatMap((file, index) => listTexts(catalogues[index], file.replace(/texts[\\/]\w+/, 'texts')))
}

const thai = await readCatalogues('th')
const english = await readCatalogues('en')

test('the Thai and the English catalogues of the example have the same entries', (t) => {
  t.true(thai.length > 4)
  t.deepEqual(english.map(([path]) => path).sort(), thai.map(([path]) => path).sort())
})

test('no text in an English catalogue of the example is left in Thai', (t) => {
  const countLetters = (text: string, script: RegExp) => text.match(script)?.length ?? 0
  const isMostlyThai = (text: string) => countLetters(text, /\p{Script=Thai}/gu) > countLetters(text, /[a-z]/gi)
  t.true(thai.some(([, text]) => isMostlyThai(text)))
  t.deepEqual(
    english.filter(([, text]) => isMostlyThai(text)),
    [],
  )
})
