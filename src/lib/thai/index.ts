// Thai dates, fiscal years, working days, numbers, money, names, national ids, and text for searching and sorting.

export {bahtText} from './baht-words.ts'
export {formatDay, formatInstant, formatMonth} from './buddhist-date.ts'
export {cleanLines, cleanProse, cleanText, isClean, sameText} from './clean-text.ts'
export {readClockTime} from './clock-time.ts'
export {
  addDays,
  addMonths,
  addYears,
  bangkokDay,
  bangkokInstant,
  bangkokMinute,
  buddhistOffset,
  type Day,
  dayFrom,
  dayNumber,
  dayOf,
  daysBetween,
  daysInMonth,
  endOfTime,
  isDay,
  isInstant,
  monthOf,
  numberedDay,
  weekdayOf,
  weekdayOfNumber,
  yearOf,
} from './day.ts'
export {addWorkingDays, type Calendar, calendarOf, firstWorkingDay, isWorkingDay} from './deadline.ts'
export {arabicDigits, formatNumber, grouped, numberKey, plainNumber, thaiDigits, ungrouped} from './digits.ts'
export {fiscalQuarterOf, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from './fiscal-year.ts'
export {type Certainty, type Holiday, shippedCalendar, shippedHolidays, shippedYears} from './holidays.ts'
export {inThaiOrder, sortInThaiOrder} from './in-thai-order.ts'
export type {Lang} from './lang.ts'
export {comparedLength, likeThese} from './likeness.ts'
export {
  bareFirstNames,
  certainMentionsOf,
  type Mention,
  mentionsOf,
  titledFirstNames,
  withoutMentions,
  withoutOthers,
} from './mentions.ts'
export {formatBaht, readBaht, readBookAmount} from './money.ts'
export {englishMonths, thaiMonths} from './months.ts'
export {formatNationalId, isNationalId, maskNationalId, nationalIdPurpose, readNationalId} from './national-id.ts'
export {fullName, readPersonName} from './person-name.ts'
export {dialled, phonesIn, readPhone, samePhone} from './phone.ts'
export {hiddenMark, hiderOf, linesOf, longestPhrases, phraseProblems} from './phrases.ts'
export {printableText, withoutPrivateUse} from './private-use.ts'
export {type DateConvention, readThaiDate} from './read-thai-date.ts'
export {bareName, isCalled, isSameName, mentionsName, nameLetters, nameMatcher, namesBorne} from './same-name.ts'
export {searchText, writingsOf} from './search-key.ts'
export {sortKey} from './sort-key.ts'
export {englishTitles, readTitle, splitTitle, titles} from './title.ts'
export {
  afterLabel,
  firstUncertainRow,
  type ListBlock,
  pastedBlocks,
  type TableBlock,
  typedBlocks,
} from './typed-blocks.ts'
export {segmenter, splitWords} from './word-breaks.ts'
