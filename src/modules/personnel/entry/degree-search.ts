// Finds a field of study in degrees that offices write in many ways, such as น.บ., นิติศาสตรบัณฑิต and ป.ตรี กฎหมาย.

/**
 * The search terms for each field of study. `words` are its names, and `letters` start its Thai degree abbreviations.
 * For example, น (law) matches น.บ., น.ม. and น.ด., the bachelor's, master's and doctoral degrees.
 */
const fieldsOfStudy = [
  {words: ['นิติศาสตร', 'กฎหมาย', 'เนติบัณฑิต', 'law'], letters: ['น']},
  {words: ['รัฐศาสตร', 'political science'], letters: ['ร']},
  {words: ['รัฐประศาสน', 'public administration'], letters: ['รป']},
  {words: ['บัญชี', 'accounting'], letters: ['บช']},
  {words: ['บริหารธุรกิจ', 'business administration'], letters: ['บธ']},
  {words: ['เศรษฐศาสตร', 'economics'], letters: ['ศ']},
  {words: ['วิศวกรรม', 'engineering'], letters: ['วศ']},
  {words: ['พยาบาล', 'nursing'], letters: ['พย']},
  {words: ['สาธารณสุข', 'public health'], letters: ['ส']},
  {words: ['ครุศาสตร', 'ศึกษาศาสตร'], letters: ['ค', 'ศษ', 'กศ']},
].map(({words, letters}) => ({
  words,
  abbreviation: new RegExp(`(?<![ก-๙.])(?:${letters.join('|')})\\.[บมด](?![ก-๙])`),
}))

type FieldOfStudy = (typeof fieldsOfStudy)[number]

const mentionsFieldOfStudy = (text: string, {words, abbreviation}: FieldOfStudy): boolean =>
  abbreviation.test(text) || words.some((word) => text.toLowerCase().includes(word))

/**
 * Returns a function that tests whether a description of degrees contains the search text, or names the same field of
 * study in another way.
 */
export function createDegreeMatcher(query: string): (degrees: string) => boolean {
  // Drop the final mark of ศาสตร์ ('science'), because degree names omit it. A search for นิติศาสตร์ (law) then matches
  // นิติศาสตรบัณฑิต (Bachelor of Laws).
  const key = query.toLowerCase().replace(/ศาสตร์$/, 'ศาสตร')
  const fields = fieldsOfStudy.filter((field) => mentionsFieldOfStudy(query, field))
  // An abbreviation is matched only as a whole, because ศ.บ. is also a part of ศศ.บ.
  const isKnownAbbreviation = fields.some(({abbreviation}) => abbreviation.test(query))
  return (degrees) =>
    fields.some((field) => mentionsFieldOfStudy(degrees, field)) ||
    (!isKnownAbbreviation && degrees.toLowerCase().includes(key))
}
