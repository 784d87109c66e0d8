// Thai dates, fiscal years, working days, numbers, money, names, national ids, and text for searching and sorting.

export {bahtText} from './baht-words.ts'
export {formatDay, formatInstant, formatMonth} from './buddhist-date.ts'
export {cleanLines, cleanProse, cleanText, isCleanText, sameText} from './clean-text.ts'
export {readClockTime} from './clock-time.ts'
export {
  addDays,
  addMonths,
  addYears,
  bangkokDay,
  bangkokInstant,
  bangkokDateTime,
  buddhistOffset,
  type Day,
  dayFromParts,
  dayNumber,
  getDayOfMonth,
  daysBetween,
  daysInMonth,
  endOfTime,
  isDay,
  isInstant,
  monthOf,
  dayFromNumber,
  weekdayOf,
  weekdayOfNumber,
  yearOf,
} from './day.ts'
export {addWorkingDays, type Calendar, buildHolidayCalendar, firstWorkingDay, isWorkingDay} from './deadline.ts'
export {arabicDigits, formatNumber, formatWithCommas, numberKey, plainNumber, thaiDigits, stripThousandsSeparators} from './digits.ts'
export {fiscalQuarterOf, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from './fiscal-year.ts'
export {type Certainty, type Holiday, shippedCalendar, shippedHolidays, shippedHolidayYears} from './holidays.ts'
export {inThaiOrder, sortInThaiOrder} from './in-thai-order.ts'
export type {Lang} from './lang.ts'
export {comparedLength, createSimilarityTest} from './likeness.ts'
export {
  findBareFirstNames,
  findCertainMentions,
  type Mention,
  findPersonMentions,
  findTitledFirstNames,
  redactMentions,
  redactOtherPeople,
} from './mentions.ts'
export {formatBaht, readBaht, readLedgerAmount} from './money.ts'
export {englishMonths, thaiMonths} from './months.ts'
export {formatNationalId, isNationalId, maskNationalId, nationalIdPurpose, readNationalId} from './national-id.ts'
export {fullName, readPersonName} from './person-name.ts'
export {toDialledDigits, listPhoneNumbers, readPhone, samePhone} from './phone.ts'
export {redactionMark, createPhraseRedactor, splitNonEmptyLines, maxPhrasesLength, validateRedactionPhrases} from './phrases.ts'
export {printableText, withoutPrivateUse} from './private-use.ts'
export {type DateConvention, readThaiDate} from './read-thai-date.ts'
export {nameWithoutTitle, isSameFullName, isSameName, mentionsName, nameLetters, nameMatcher, listCurrentAndFormerNames} from './same-name.ts'
export {searchText, listSpellingVariants} from './search-key.ts'
export {sortKey} from './sort-key.ts'
export {englishTitles, readTitle, splitTitle, personTitles} from './title.ts'
export {
  prefixWithLabel,
  firstUncertainRow,
  type ListBlock,
  pastedBlocks,
  type TableBlock,
  typedBlocks,
} from './typed-blocks.ts'
export {thaiWordSegmenter, splitWords} from './word-breaks.ts'
