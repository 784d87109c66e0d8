// Registers of numbers (ทะเบียน): one for each kind of document and calendar year, starting at 1 in January.
import {
  buddhistEraYearOffset,
  buildNormalisedSearchText,
  type Day,
  formatYear,
  type Lang,
  normaliseIdentifierNumber,
  yearOf,
} from '#thai'

export const registersPath = '/registers'
export const registerPath = (id: string): string => `${registersPath}/${id}`

/** The document registers that every province starts with. An office can add its own. */
export const defaultRegisterKinds = [
  {code: 'order', nameTh: 'คำสั่งจังหวัด', nameEn: 'Orders of the province'},
  {code: 'announcement', nameTh: 'ประกาศจังหวัด', nameEn: 'Announcements of the province'},
  {code: 'letter', nameTh: 'หนังสือส่งออก', nameEn: 'Outgoing letters'},
  {code: 'certificate', nameTh: 'หนังสือรับรอง', nameEn: 'Certificates'},
] as const

/** The register of orders of the province. */
export const orderRegisterCode = 'order'

export const announcementRegisterCode = 'announcement'

/** The register of certificates (หนังสือรับรอง), which have numbers of their own. */
export const certificateRegisterCode = 'certificate'

/** The register of outgoing letters (หนังสือส่งออก). */
export const letterRegisterCode = 'letter'

/** The year whose register a day belongs to: the calendar year, in the Buddhist Era. */
export const registerYear = (day: Day): number => yearOf(day) + buddhistEraYearOffset

/** The number as written on the document: `12/2570`. Earlier versions stored some numbers together with their year. */
export const formatDocumentNumber = ({number, year}: {number: number | string; year: number}): string =>
  String(number).endsWith(`/${year}`) ? String(number) : `${number}/${year}`

/** The range of years allowed in a document's number. */
export const documentYearRange = {from: 2480, to: 2700}

/**
 * Parses a typed document number, such as `ที่ ๒๔๕/๒๕๗๐`. What follows the last slash belongs to the number unless it
 * can be a year, as in `มท 0208/145`.
 */
export function parseDocumentNumber(text: string): {number: string; year: number | null} {
  const typed = normaliseIdentifierNumber(text)
    .replace(/^(?:เลข)?ที่ ?(?=.)/, '')
    .replace(/ ?\/ ?/g, '/')
  const [, number = '', end = ''] = /^(.+)\/(?:พ\.ศ\. ?)?(\d{4}|\d{2})$/.exec(typed) ?? []
  // After a purely numeric number, the year may also have two digits or be in the Christian era.
  const offsets = /^\d+$/.test(number) ? [0, buddhistEraYearOffset, 2500] : [0]
  const year = offsets
    .map((offset) => Number(end) + offset)
    .find((each) => each >= documentYearRange.from && each <= documentYearRange.to)
  return year === undefined ? {number: typed, year: null} : {number, year}
}

const bareIssuer = (name: string): string =>
  buildNormalisedSearchText(name).replace(/^(คำสั่ง)?(ผู้ว่าราชการ)?(จังหวัด|จ\.)?/, '')

/** Returns whether two issuer names mean the same office. A governor and their province count as the same issuer. */
export const isSameIssuer = (a: string, b: string): boolean => bareIssuer(a) === bareIssuer(b)

type RegisterNames = {nameTh: string; nameEn: string}

export const registerName = ({nameTh, nameEn}: RegisterNames, lang: Lang): string => (lang === 'th' ? nameTh : nameEn)

export const registerTitle = (register: RegisterNames & {year: number}, lang: Lang): string =>
  `${registerName(register, lang)} ${formatYear(register.year, lang, 'long')}`
