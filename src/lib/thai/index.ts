// Thai dates, fiscal years, working days, numbers, money, names, national ids, and text for searching and sorting.

export {bahtText} from './baht-words.ts'
export {formatDay, formatInstant, formatMonth} from './buddhist-date.ts'
export {cleanLines, cleanProse, cleanText, isCleanText, sameText} from './clean-text.ts'
export {readClockTime} from './clock-time.ts'
export {
  addDays,
  addMonths,
  addYears,
  bangkokDateTime,
  bangkokDay,
  bangkokInstant,
  buddhistOffset,
  type Day,
  dayFromNumber,
  dayFromParts,
  dayNumber,
  daysBetween,
  daysInMonth,
  endOfTime,
  getDayOfMonth,
  isDay,
  isInstant,
  monthOf,
  weekdayOf,
  weekdayOfNumber,
  yearOf,
} from './day.ts'
export {addWorkingDays, buildHolidayCalendar, type Calendar, firstWorkingDay, isWorkingDay} from './deadline.ts'
export {
  arabicDigits,
  formatNumber,
  formatWithCommas,
  numberKey,
  plainNumber,
  stripThousandsSeparators,
  thaiDigits,
} from './digits.ts'
export {fiscalQuarterOf, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from './fiscal-year.ts'
export {type Certainty, type Holiday, shippedCalendar, shippedHolidays, shippedHolidayYears} from './holidays.ts'
export {inThaiOrder, sortInThaiOrder} from './in-thai-order.ts'
export type {Lang} from './lang.ts'
export {comparedLength, createSimilarityTest} from './likeness.ts'
export {
  findBareFirstNames,
  findCertainMentions,
  findPersonMentions,
  findTitledFirstNames,
  type Mention,
  redactMentions,
  redactOtherPeople,
} from './mentions.ts'
export {formatBaht, readBaht, readLedgerAmount} from './money.ts'
export {englishMonths, thaiMonths} from './months.ts'
export {formatNationalId, isNationalId, maskNationalId, nationalIdPurpose, readNationalId} from './national-id.ts'
export {fullName, readPersonName} from './person-name.ts'
export {listPhoneNumbers, readPhone, samePhone, toDialledDigits} from './phone.ts'
export {
  createPhraseRedactor,
  maxPhrasesLength,
  redactionMark,
  splitNonEmptyLines,
  validateRedactionPhrases,
} from './phrases.ts'
export {printableText, withoutPrivateUse} from './private-use.ts'
export {type DateConvention, readThaiDate} from './read-thai-date.ts'
export {
  isSameFullName,
  isSameName,
  listCurrentAndFormerNames,
  mentionsName,
  nameLetters,
  nameMatcher,
  nameWithoutTitle,
} from './same-name.ts'
export {listSpellingVariants, searchText} from './search-key.ts'
export {sortKey} from './sort-key.ts'
export {englishTitles, personTitles, readTitle, splitTitle} from './title.ts'
export {
  firstUncertainRow,
  type ListBlock,
  pastedBlocks,
  prefixWithLabel,
  type TableBlock,
  typedBlocks,
} from './typed-blocks.ts'
export {splitWords, thaiWordSegmenter} from './word-breaks.ts'
