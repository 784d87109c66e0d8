// Turns the glyphs of a PDF page into letters with their marks. Each program that writes PDFs stores Thai differently.
import {replacePrivateUseCharacters, splitWords} from '#thai'
import type {Character} from '../public-copy/pdf-marks.ts'
import {requireCertain} from './flow.ts'

const nikhahit = '\u0e4d'
const saraAa = '\u0e32'
const saraAm = '\u0e33'
const toneMark = /^[\u0e48-\u0e4b]$/
const unknown = /^[ \p{Cc}\ufffd]?$/u
/** An `ActualText` that is longer than a syllable is a description, which the page does not show. */
const maxActualLength = 8

const hasNoWidth = ({width, size}: Character) => Math.abs(width) < Math.abs(size) * 0.02

/** Joins glyphs into one letter, which is then shown or left out as a whole. */
function join(first: Character, next: Character, text: string): Character {
  requireCertain(
    first.colour === next.colour &&
      first.mode === next.mode &&
      first.isTransparent === next.isTransparent &&
      Math.abs(first.size - next.size) < 1 &&
      Math.hypot(first.x + first.width - next.x, first.y - next.y) <= first.size * 1.5,
    'a mark apart from its letter',
  )
  if (hasNoWidth(first) && !hasNoWidth(next)) return {...next, text}
  return {...first, text, width: hasNoWidth(next) ? first.width : Math.max(first.width, next.x + next.width - first.x)}
}

/** LibreOffice and Chromium store many Thai syllables only as the `ActualText` of their glyphs. */
function applyActualTexts(glyphs: readonly Character[]): Character[] {
  return [...Map.groupBy(glyphs, (glyph) => glyph.span ?? glyph).values()].flatMap((group) => {
    const text = group[0]?.span?.text
    if (text === undefined || text.length > Math.min(maxActualLength, 3 * group.length)) return group
    return {...group.reduce((first, next) => join(first, next, text)), text}
  })
}

/**
 * Sara am is drawn as a ring and a sara aa. Word names the ring as a space or as sara am, and may name every sara aa
 * of that font as sara am.
 */
function repairSaraAm(glyphs: readonly Character[]): Character[] {
  const confusedFonts = new Set<object>()
  const ringed = glyphs.map((glyph, at) => {
    if (!hasNoWidth(glyph) || !(unknown.test(glyph.text) || [saraAm, nikhahit].includes(glyph.text))) return glyph
    const next = glyphs.slice(at + 1, at + 3).find(({text}) => !toneMark.test(text))
    if (next?.text === saraAm && !next.span) confusedFonts.add(next.font)
    return next?.text === saraAm || next?.text === saraAa ? {...glyph, text: nikhahit} : glyph
  })
  for (const [font, own] of Map.groupBy(ringed, (glyph) => glyph.font)) {
    const text = own.map((glyph) => glyph.text).join('')
    if (confusedFonts.has(font) || text.includes(saraAa) || !text.includes(saraAm)) continue
    requireCertain(splitWords(text).length <= splitWords(text.replaceAll(saraAm, saraAa)).length, 'sara am or sara aa')
  }
  return ringed.map((glyph) =>
    glyph.text === saraAm && confusedFonts.has(glyph.font) ? {...glyph, text: saraAa} : glyph,
  )
}

/** @throws UncertainText */
export function joinLetters(glyphs: readonly Character[]): Character[] {
  const named = applyActualTexts(glyphs)
    .filter(({text}) => !/^\p{Cf}+$/u.test(text))
    .map((glyph) => ({...glyph, text: replacePrivateUseCharacters(glyph.text)}))
  const letters: Character[] = []
  for (const glyph of repairSaraAm(named)) {
    const last = letters.at(-1)
    if (last && /^\p{M}+$/u.test(glyph.text)) letters[letters.length - 1] = join(last, glyph, last.text + glyph.text)
    else letters.push(glyph)
  }
  return letters
}

/** Requires that the fonts name their glyphs. Old Thai fonts give accented Latin letters instead. */
export function requireLegible(letters: readonly Character[]): void {
  const isNamed = (letter: Character) =>
    /^[^\p{Cc}\p{Co}\p{Cn}\ufffd]+$/u.test(letter.text) &&
    !/^\s\p{M}/u.test(letter.text) &&
    !(hasNoWidth(letter) && /^[^\p{M}]/u.test(letter.text))
  requireCertain(letters.every(isNamed), 'a glyph without a name')
  for (const own of Map.groupBy(letters, ({font}) => font).values()) {
    const foreign = own.filter(({text}) => /[\u00c0-\u00d6\u00d8-\u00f6\u00f8-\u036f]/.test(text))
    requireCertain(foreign.length <= own.length / 5, 'an old Thai font')
  }
}
