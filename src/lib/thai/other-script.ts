// Finds a Thai name that a text spells in Latin letters, and the reverse. The comparison is by sound, so a match counts
// only after a title, beside the other half of the name, or where it is unlikely to be an ordinary word.
import {englishTitlePattern, isEverydayEnglishWord, isLatinWord} from './english-names.ts'
import {isRomanisationOf} from './romanisation.ts'
import {addressPattern, isEverydayThaiWord, thaiTitlePattern} from './thai-names.ts'
import {thaiWordSegmenter} from './word-breaks.ts'

type Candidate = {start: number; end: number; words: string; isOneWord: boolean}

/** The dictionary splits a name that it does not know into as many pieces as this. */
const maxPieces = 5
const maxNameWords = 4
/** A name with fewer Latin letters sounds like too many ordinary words. */
const minDistinctiveLength = 5

function listThaiCandidates(text: string): Candidate[] {
  return [...text.matchAll(/[ก-์]{2,400}/g)].flatMap(({0: run, index: offset}) => {
    const breaks = [...Array.from(thaiWordSegmenter().segment(run), ({index}) => index), run.length]
    return breaks.flatMap((from, at) =>
      breaks.slice(at + 1, at + 1 + maxPieces).map((to, more) => ({
        start: offset + from,
        end: offset + to,
        words: run.slice(from, to),
        isOneWord: more === 0,
      })),
    )
  })
}

const listLatinCandidates = (text: string): Candidate[] =>
  [...text.matchAll(/[a-z]{2,}(?:-[a-z]+)?/gi)].map(({0: words, index: start}) => ({
    start,
    end: start + words.length,
    words,
    isOneWord: true,
  }))

const endsWithTitle = new RegExp(`(?:${thaiTitlePattern}|${englishTitlePattern})\\s{0,3}$`, 'i')
const endsWithAddress = new RegExp(`${addressPattern}\\s{0,3}$`)

/** Whether two words, of which one is Thai and one is in Latin letters, can be the same name. */
export const isSameNameInOtherScript = (one: string, other: string): boolean =>
  isLatinWord(one) ? isRomanisationOf(one, other) : isLatinWord(other) && isRomanisationOf(other, one)

/** Finds the words of a name where a text writes them in the other script. */
export function findOtherScriptMentions(text: string, name: readonly string[]) {
  const thai = name.some(isLatinWord) ? listThaiCandidates(text) : []
  const latin = name.every(isLatinWord) ? [] : listLatinCandidates(text)
  const matches = name
    .slice(0, maxNameWords)
    .flatMap((own) =>
      (isLatinWord(own) ? thai : latin).flatMap((each) =>
        isSameNameInOtherScript(own, each.words) ? {...each, own} : [],
      ),
    )
  const starts = Map.groupBy(matches, ({start}) => start)
  const inFullName = new Set(
    matches.flatMap((first) => {
      const following = [first.end, first.end + 1].flatMap((at) => starts.get(at) ?? [])
      return following.flatMap((next) => (next.own === first.own ? [] : [first, next]))
    }),
  )
  return matches.flatMap((match) => {
    const {start, end, words, own, isOneWord} = match
    const before = text.slice(Math.max(0, start - 16), start)
    const isLatin = isLatinWord(words)
    const isLong = (isLatin ? words : own).length >= minDistinctiveLength
    const isMarked = inFullName.has(match) || endsWithTitle.test(before) || (isLong && endsWithAddress.test(before))
    const isUnusual = isLatin ? /^[A-Z]/.test(words) && !isEverydayEnglishWord(words) : !isEverydayThaiWord(words)
    if (!isMarked && !(isLong && isOneWord && isUnusual)) return []
    return {start, end, words, isCertain: false, isDoubtful: !isMarked}
  })
}
