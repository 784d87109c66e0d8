// Finds a first name or surname that is written in Latin letters. Such a name is a whole word, so it needs a context
// only if it is also an everyday word.

/** English words that are also first names, surnames or Thai nicknames. */
const everydayWords = new Set(
  `amber an angel april art august baker ball bank bar beam bee beer bell best big bill bird black blue book boat boom
  boss bow boy brown bush cake can candy carpenter cat champ chance chase cherry child church clay cook crystal dawn
  day dean do dream earth faith fern field film first fisher ford fox frank free friend game gift gold golf good grace
  grant gray green grey gun guy hall he hill home hope house hunt hunter ice in ink jack job joke joy judge june king
  lane law lee little long love low major man march mark mason max may miles mint moon more name new nice night noon
  north note nut oil on page palm park pat pay pen pie pin pink porter post power price read rice rich river rob rock
  rose run sand sea short sky small smart so son song south spring star stone strong sue summer sun tan ten ton top
  van wall ward water way west white will win winter wood young`.split(/\s+/),
)

export const englishTitlePattern = '\\b(?:mrs?|ms|miss|mx|dr|prof|khun|madame?|nang(?: ?sao)?|nai)\\b\\.?'
const endingIn = (source: string) => new RegExp(`(?:${source})[\\s,:"“]{0,6}$`, 'i')
const optionalTitle = `(?:[\\s,:]{0,6}${englishTitlePattern})?`
const namingPattern = `\\bmy (?:\\w{4,6} ?|sur)?name(?: is|['’]s|:)`
const afterTitle = endingIn(englishTitlePattern)
const afterNaming = endingIn(`${namingPattern}${optionalTitle}`)
const afterIntroduction = endingIn(
  `\\b(?:I(?: am|['’]?m)(?: called)?|I,|call me|signed|sincerely|faithfully|regards)${optionalTitle}`,
)
const afterDeterminer = /\b(?:an?|the|some|any|no|every|my|your|his|their|our) $/i
const afterDatePart = /(?:\d(?:st|nd|rd|th)?(?: of)?|\b(?:in|since|until|during|last|next|early|late|mid))[ -]$/i
const atSentenceStart = /(?:^|[.!?\n])[\s"“(]*$/
const beforeNameMarker =
  /^(?:['’]s\b| (?:said|says|saw|told|asked|paid|reported|complained|witnessed|wrote|was|is|has|had)\b|[ .]*(?:\n|$))/i
const capitalisedWord = /^\p{Lu}\p{Ll}/u
const beforeBusiness = /^(?: \p{Lu}\p{Ll}+){0,2} (?:Shop|Store|Restaurant|Caf[eé]|Salon|Farm|Trading|Company)/u

const isNaming = (word: string, before: string): boolean =>
  afterNaming.test(before) || (afterIntroduction.test(before) && !isEverydayUse(word))

export const isEverydayEnglishWord = (word: string): boolean => everydayWords.has(word.toLowerCase())

const isEverydayUse = (word: string) => isEverydayEnglishWord(word) && !capitalisedWord.test(word)

function isUsedAsName(word: string, before: string, after: string): boolean {
  if (isNaming(word, before)) return true
  if (afterTitle.test(before)) return !(isEverydayUse(word) && /miss\W*$/.test(before))
  if (capitalisedWord.test(word) && beforeBusiness.test(after)) return true
  if (!isEverydayEnglishWord(word)) return /^\p{Lu}/u.test(word) || !afterDeterminer.test(before)
  if (isEverydayUse(word) || afterDatePart.test(before) || /^ (?:\d|\p{Lu}\p{Ll})/u.test(after)) return false
  return !atSentenceStart.test(before) || beforeNameMarker.test(after)
}

export const isLatinWord = (word: string): boolean => /^\p{Script=Latin}[\p{Script=Latin}'’-]+$/u.test(word)

const contextLength = 40

/** Finds where a text uses one of the words of a name as a name, in any letter case. */
export function findLatinNameMentions(text: string, words: readonly string[]) {
  const latin = words.filter(isLatinWord)
  if (latin.length === 0) return []
  const pattern = new RegExp(`(?<!\\p{Script=Latin})(?:${latin.join('|')})(?!\\p{Script=Latin})`, 'giu')
  return [...text.matchAll(pattern)].flatMap(({0: word, index: start}) => {
    const end = start + word.length
    const before = text.slice(Math.max(0, start - contextLength), start)
    const after = text.slice(end, end + contextLength)
    if (!isUsedAsName(word, before, after)) return []
    return {start, end, words: word, isCertain: isNaming(word, before)}
  })
}

const ownName = new RegExp(`${namingPattern}${optionalTitle}\\s{0,3}([a-z][a-z-]+)(?: ([a-z][a-z-]+))?`, 'gi')

/** Lists the names that a writer gives as their own, as in 'My name is Malee Srisuk'. */
export const listSelfIntroducedNames = (text: string): string[] =>
  [...text.matchAll(ownName)]
    .filter(([, first = '']) => capitalisedWord.test(first))
    .map(([, first = '', second = '']) => (capitalisedWord.test(second) ? `${first} ${second}` : first))
    .slice(0, 3)
