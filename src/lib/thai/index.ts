// Thai dates, fiscal years, working days, numbers, money, names, national ids, and text for searching and sorting.

export {spellOutBahtAmount} from './baht-words.ts'
export {formatDay, formatFiscalYear, formatInstant, formatMonth, formatYear} from './buddhist-date.ts'
export {cleanLines, cleanText, cleanTextKeepingTabs, isCleanText, isSameNormalisedText} from './clean-text.ts'
export {readClockTime} from './clock-time.ts'
export {
  addDays,
  addMonths,
  addYears,
  bangkokDateTime,
  bangkokDay,
  bangkokInstant,
  buddhistEraYearOffset,
  type Day,
  dayFromParts,
  daysBetween,
  daysInMonth,
  endOfTime,
  fromEpochDayNumber,
  getDayOfMonth,
  isDay,
  isInstant,
  monthOf,
  toEpochDayNumber,
  weekdayFromDayNumber,
  weekdayOf,
  yearOf,
} from './day.ts'
export {addWorkingDays, buildHolidayCalendar, type Calendar, isWorkingDay, workingDayOnOrAfter} from './deadline.ts'
export {
  arabicDigits,
  formatNumber,
  formatWithCommas,
  normaliseIdentifierNumber,
  stripThousandsSeparators,
  thaiDigits,
  toIdentifierComparisonKey,
} from './digits.ts'
export {listSelfIntroducedNames} from './english-names.ts'
export {fiscalQuarterOf, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from './fiscal-year.ts'
export {
  buildDefaultHolidayCalendar,
  type Holiday,
  type HolidayListCertainty,
  listBuiltInHolidays,
  listBuiltInHolidayYears,
} from './holidays.ts'
export {compareThaiText, sortInThaiOrder} from './in-thai-order.ts'
export type {Lang} from './lang.ts'
export {createSimilarTextMatcher, maxSimilarityTextLength} from './likeness.ts'
export {
  assessMentions,
  createOtherPeopleRedactor,
  findFirstNameOnlyMentions,
  findMentionsToRedact,
  findPersonMentions,
  findTitledFirstNames,
  findUnmarkedNames,
  isOtherFullName,
  type Mention,
  type MentionLevel,
  redactMentions,
} from './mentions.ts'
export {formatBaht, readBaht, readLedgerAmount} from './money.ts'
export {englishMonths, thaiMonths} from './months.ts'
export {
  findNationalIds,
  formatNationalId,
  isNationalId,
  maskNationalId,
  nationalIdEncryptionPurpose,
  readNationalId,
} from './national-id.ts'
export {fullName, readPersonName} from './person-name.ts'
export {isSamePhoneNumber, listPhoneNumbers, readPhone, toDomesticPhoneDigits} from './phone.ts'
export {
  createPhraseRedactor,
  maxRedactionPhrasesLength,
  redactionMark,
  splitNonEmptyLines,
  validateRedactionPhrases,
} from './phrases.ts'
export {replacePrivateUseCharacters, replaceUnprintableCharacters} from './private-use.ts'
export {type DateParsingHints, readThaiDate} from './read-thai-date.ts'
export {
  createPersonNameMatcher,
  isSameFullName,
  isSameName,
  listCurrentAndFormerNames,
  listNameKeys,
  mentionsName,
  nameWithoutAnyTitle,
  nameWithoutTitle,
  normalisePersonName,
} from './same-name.ts'
export {
  buildNormalisedSearchText,
  listSearchKeys,
  listSearchWords,
  listSpellingVariants,
  maxSearchWords,
  textMatchesWords,
} from './search-key.ts'
export {sortKey} from './sort-key.ts'
export {englishTitles, personTitles, readTitle, splitTitle} from './title.ts'
export {translateThaiDate} from './translate-date.ts'
export {
  findFirstMisalignedTableRow,
  type ListBlock,
  parseBlocksIfTextHasTabs,
  parseTextIntoBlocks,
  prefixWithLabel,
  type TableBlock,
} from './typed-blocks.ts'
export {splitWords, thaiWordSegmenter, wrapText} from './word-breaks.ts'
