// Fuzzes the parsers of typed text. Every parser gets every input. An input counts as accepted if it is a date, time,
// amount, national ID, title or email address.
import {equal, ok} from 'node:assert/strict'
import {isMailAddress, parsePastedAddresses} from '#lib'
import {sanitiseFileName} from '#lib/file-kinds'
import {parseSearchQuery} from '#services/search/query.ts'
import * as thai from '#thai'
import {mutateText} from '../mutate.ts'
import type {FuzzTarget} from '../watch.ts'

const texts = [
  thai.formatDay('1988-02-29', 'th', 'short'),
  thai.formatDay('2100-12-31', 'en', 'short'),
  thai.formatBaht(2_547_050),
  thai.formatNationalId('1234567890121'),
  ...'5/3/2531|05-03-31|1988-03-05|2026-12-31T23:59:59.5+07:00|Monday, March 5th, 1988 1:30 PM|09.30 น.'.split('|'),
  ...'วันเสาร์ที่ 5 เดือนมีนาคม พ.ศ. 2531 เวลา 13:00 น.|฿ 25,470.- บาท|(1,250.00)|1,250 Cr|-1.23456'.split('|'),
  ...'ว่าที่ ร.ต.หญิง|น.ส.สมศรี ใจดี|+66 81-234-5678, 0 4261 1111 ต่อ 12|a.b@example.go.th|"มห 0017/ว 12" -ลับ'.split('|'),
  'ดิฉันนางสมศรี ใจดี อยู่บ้านเลขที่ 12/3 หมู่ 4 บ้านนาโปน้อย ต.มุกดาหาร',
  '1. ข้อแรก\n1.1 ข้อย่อย\n(ก) อีกข้อ\n\uf0b7\tจุด\n',
  'To: "ใจดี, มุก" <a@example.go.th>; ดา [mailto:b@example.go.th], mailto:c%40example.go.th?subject=a',
  'รายการ\tบาท\n"สอง\nบรรทัด"\t1,250\n\t-\n',
  'เเม่น\u0e4d\u0e49า\u200b ท\u0e48\u0e35\u00a0e\u0301 😀',
]

const readers = [
  ...[
    thai.cleanLines,
    thai.cleanTextKeepingTabs,
    thai.parseTextIntoBlocks,
    thai.toIdentifierComparisonKey,
    thai.listPhoneNumbers,
    thai.readPersonName,
  ],
  ...[
    thai.splitTitle,
    thai.nameWithoutTitle,
    thai.buildNormalisedSearchText,
    thai.listSpellingVariants,
    thai.sortKey,
    sanitiseFileName,
    parseSearchQuery,
  ],
]

/** The maximum length of a spreadsheet cell. */
const longest = 32_767

export const target: FuzzTarget = {
  make(random) {
    const text = mutateText(random.pick(texts), random, random.pick(texts), longest).slice(0, 2 * longest)
    return Buffer.from(random.oneIn(4) ? thai.thaiDigits(text) : text, 'utf16le')
  },
  read(input, {pick, oneIn}) {
    const text = input.toString('utf16le')
    for (const read of readers) read(text)
    parsePastedAddresses(text.slice(0, 8000))
    const clean = thai.cleanText(text)
    equal(thai.cleanText(` ${clean}`), clean)
    const date = thai.readThaiDate(text, {monthFirst: oneIn(4), era: pick([null, 'buddhist', 'christian'] as const)})
    ok(!date.ok || thai.isDay(date.day))
    const amount = thai.readLedgerAmount(text)
    ok(amount === null || Number.isSafeInteger(amount))
    // These functions run rarely, because they compile the input into regular expressions, which is far slower than the
    // rest.
    if (oneIn(200)) {
      const own = pick([clean, pick(texts)]).slice(0, 240)
      thai.findPersonMentions(text, {name: own, address: own, phone: own, email: own})
      thai.createPhraseRedactor(thai.splitNonEmptyLines(own))(text)
    }
    const others = [
      thai.readNationalId(text).ok,
      thai.readTitle(text).ok,
      thai.readClockTime(text),
      isMailAddress(text),
    ]
    return date.ok || amount !== null || others.some(Boolean)
  },
}
