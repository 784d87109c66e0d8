// The fonts of a book: Sarabun, and DejaVu Sans for the symbols and scripts that Sarabun lacks.
import {readFileSync} from 'node:fs'
import {create, type Font, type GlyphRun} from 'fontkit'
import {withoutPrivateUse} from '#thai'

const maxShapedWords = 5000

/** Opened once for all sheets, which also share its shaped words: both take longer than setting a page. */
function fontFile(path: string): Font {
  const font = create(readFileSync(new URL(import.meta.resolve(path)))) as Font
  const layout = font.layout.bind(font)
  const shaped = new Map<string, GlyphRun>()
  font.layout = (word) => {
    if (shaped.size > maxShapedWords) shaped.clear()
    const run = shaped.getOrInsertComputed(word, layout)
    // PDFKit scales the positions in place
    return Object.assign(Object.create(Object.getPrototypeOf(run)), run, {
      positions: run.positions.map((each) => ({...each})),
    })
  }
  return font
}

export const fonts = {
  regular: fontFile('@expo-google-fonts/sarabun/400Regular/Sarabun_400Regular.ttf'),
  bold: fontFile('@expo-google-fonts/sarabun/700Bold/Sarabun_700Bold.ttf'),
  fallback: fontFile('dejavu-fonts-ttf/ttf/DejaVuSans.ttf'),
}

type Run = {font: keyof typeof fonts; text: string}

/** ASCII and Thai, which most texts keep to. */
const plain = /^[ -~ก-\u0e3a฿-๛]*$/
const lookalikes: Record<string, string> = {'✅': '☑', '❌': '✘', '❎': '☒', '⭐': '★', '⮚': '➢', '❗': '!', '❓': '?'}

const codeOf = (letter: string) => letter.codePointAt(0) ?? 0

/** What a font has at a private code is not what the writer meant. */
const has = (font: Run['font'], letter: string) =>
  !/\p{Co}/u.test(letter) && fonts[font].hasGlyphForCodePoint(codeOf(letter))

const lettersOf = (text: string): string[] =>
  Array.from(
    withoutPrivateUse(text)
      .replace(/\p{Default_Ignorable_Code_Point}/gu, '')
      .replace(/[\s\p{Cc}]/gu, ' '),
    (letter) => lookalikes[letter] ?? letter,
  )

export const canSet = (text: string): boolean =>
  lettersOf(text).every((letter) => has('regular', letter) || has('fallback', letter))

/** The text in pieces of one font each. A letter that no font has is given by its code, as [U+4E2D]. */
export function runsOf(text: string, font: Run['font']): Run[] {
  if (plain.test(text)) return [{font, text}]
  const runs: Run[] = []
  for (const letter of lettersOf(text)) {
    const found = [font, 'fallback' as const].find((each) => has(each, letter))
    const code = codeOf(letter).toString(16).toUpperCase().padStart(4, '0')
    const run = found ? {font: found, text: letter} : {font, text: `[U+${code}]`}
    const last = runs.at(-1)
    if (last?.font === run.font) last.text += run.text
    else runs.push(run)
  }
  return runs
}
