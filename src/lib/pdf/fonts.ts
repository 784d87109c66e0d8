// The fonts of a book: Sarabun, and DejaVu Sans for the symbols and scripts that Sarabun lacks.
import {readFileSync} from 'node:fs'
import {create, type Font} from 'fontkit'
import {withoutPrivateUse} from '#thai'

/** Opened once for all sheets, since reading a font's tables takes longer than setting a page. */
const fontFile = (path: string) => create(readFileSync(new URL(import.meta.resolve(path)))) as Font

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
